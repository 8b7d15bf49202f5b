//! Custom emoji: pictures that belong to the whole chat, and end only when they are removed.
//!
//! Their names are erasable, so they are compared where a request enters. Simultaneous requests or a backup can therefore give two
//! emoji one name. It then means the older one.

use std::collections::BTreeMap;

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::AddEmoji;
use papo_protocol::{FileId, Refusal};
use serde::{Deserialize, Serialize};

use super::{Files, Place};
use crate::erasable_text::{ErasableText, Texts};
use crate::operation::ApplyContext;
use crate::{ChatState, files};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct EmojiSet {
    /// By the entry that added each.
    by_entry: BTreeMap<Index, (ErasableText, FileId)>,
    /// The makers of those that a backup had no picture for. The audit trail names them when the removal follows.
    lost: BTreeMap<FileId, Index>,
}

impl EmojiSet {
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.by_entry.values_mut().try_for_each(|(name, _)| texts.fill(name, "name"))
    }
}

impl Files {
    /// The entry, the name and the picture of each emoji that was added after an entry, oldest first.
    pub(crate) fn emoji_after(&self, entry: Index) -> impl Iterator<Item = (Index, &str, FileId)> {
        let later = self.emoji.by_entry.range(entry.saturating_add(1)..);
        later.map(|(entry, (name, file))| (*entry, &*name.text, *file))
    }

    pub(super) fn emoji_count(&self) -> usize {
        self.emoji.by_entry.len()
    }

    /// The pictures of the emoji with this name.
    pub(crate) fn emoji_named(&self, name: &str) -> Vec<FileId> {
        self.emoji_after(0).filter(|(_, it, _)| *it == name).map(|(.., file)| file).collect()
    }

    /// Who has added the emoji with this picture.
    pub(super) fn emoji_maker(&self, id: FileId) -> Option<Index> {
        let file = self.by_id.get(&id).filter(|file| matches!(file.place, Place::Emoji(_)));
        file.map(|file| file.owner).or_else(|| self.emoji.lost.get(&id).copied())
    }

    fn check_emoji(&self, user: Index, id: FileId) -> Result<(), Refusal> {
        let file = self.require_ready(user, id)?;
        let (width, height) = file.media.as_ref().and_then(|media| media.pixels).unwrap_or_default();
        let fits = file.size <= AddEmoji::MAX_BYTES && width.max(height) <= AddEmoji::MAX_PIXELS;
        if !fits || self.require_picture(user, id).is_err() {
            return Err(Refusal::BadEmojiPicture);
        }
        if self.emoji_count() < AddEmoji::MAX_EMOJI { Ok(()) } else { Err(Refusal::TooManyEmoji) }
    }
}

pub(super) fn may_remove_emoji(chat: &ChatState, user: Index, id: FileId) -> bool {
    chat.accounts.administers(user)
        || chat.files.emoji_maker(id) == Some(user) && !chat.channels.is_guest(user)
}

pub(super) fn add_emoji(
    chat: &mut ChatState,
    context: ApplyContext,
    emoji: &AddEmoji,
) -> Result<(), Refusal> {
    if !context.is_restored {
        chat.files.check_emoji(context.author, emoji.file)?;
    } else if chat.files.require_picture(context.author, emoji.file).is_err() {
        // A backup lacks the pictures that were removed.
        chat.files.emoji.lost.insert(emoji.file, context.author);
        chat.erasures.push(ErasableData::Text(context.index));
        return Ok(());
    }
    chat.files.put(emoji.file, Place::Emoji(context.index));
    let name = ErasableText::new(context.index, &emoji.name);
    chat.files.emoji.by_entry.insert(context.index, (name, emoji.file));
    Ok(())
}

/// Erases the name and the picture, if the file is an emoji.
pub(super) fn remove_emoji(chat: &mut ChatState, id: FileId) {
    chat.files.emoji.lost.remove(&id);
    if let Some(Place::Emoji(entry)) = chat.files.by_id.get(&id).map(|file| file.place) {
        chat.files.emoji.by_entry.remove(&entry);
        chat.erasures.push(ErasableData::Text(entry));
        files::end_file(chat, id);
    }
}
