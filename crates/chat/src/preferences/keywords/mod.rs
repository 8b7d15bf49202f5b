//! Words and phrases that call a person like a mention.
//!
//! Applying must not depend on a text. So the servidor at which a message arrives finds whom it calls, and logs their ids in the
//! message's extras. No record has those, and only the views of the called people show them.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use papo_markup::Crowd;
use papo_protocol::log::{ErasableData, Index, NameKind};
use papo_protocol::operation::ConversationRef;
use papo_protocol::wire::names;
use papo_protocol::{ConversationId, KeywordIndex, KeywordMatches, Operation};
use serde::{Deserialize, Serialize};

use crate::erasable_text::{ErasableText, Texts};
use crate::views::Change;
use crate::{ChatState, channels};

/// The keywords of everybody.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Keywords {
    /// One keyword a line.
    by_user: BTreeMap<Index, ErasableText>,
    #[serde(skip)]
    index: KeywordIndex,
}

/// Leaves out the index, which is made of texts that a replica may lack.
impl PartialEq for Keywords {
    fn eq(&self, other: &Self) -> bool {
        self.by_user == other.by_user
    }
}

impl Eq for Keywords {}

impl Keywords {
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for (user, keywords) in &mut self.by_user {
            texts.fill_lines(keywords)?;
            self.index.insert(*user, keywords.text.lines());
        }
        Some(())
    }

    pub(super) fn has_any(&self, user: Index) -> bool {
        self.by_user.contains_key(&user)
    }

    pub(super) fn of(&self, user: Index) -> impl Iterator<Item = &str> {
        self.by_user.get(&user).into_iter().flat_map(|keywords| keywords.text.lines())
    }
}

/// Erases the user's keywords, and gives them others or none.
pub(super) fn replace_keywords(chat: &mut ChatState, user: Index, new: Option<ErasableText>) {
    let Keywords { by_user, index } = &mut chat.preferences.keywords;
    if let Some(old) = by_user.remove(&user) {
        index.remove(user, old.text.lines());
        chat.erasures.push(ErasableData::Text(old.set));
    }
    if let Some(new) = new {
        index.insert(user, new.text.lines());
        by_user.insert(user, new);
    }
}

/// Finds whose keywords a requested message or edit has. `replaced` is the text that an edit replaces.
pub fn match_keywords(chat: &ChatState, operation: &Operation, replaced: Option<&str>) -> KeywordMatches {
    let conversation = LazyCell::new(|| requested_conversation(chat, operation));
    let readers = |text: Option<&str>| {
        let text = text?;
        let emoji = LazyCell::new(|| custom_emoji_in(chat, text));
        let is_mention = |name: &str| conversation.is_some_and(|it| is_mention(chat, it, name));
        let mut users = chat.preferences.keywords.index.find(text, is_mention, |name| emoji.contains(name));
        users.retain(|user| conversation.is_some_and(|it| hears_keywords(chat, *user, it)));
        Some(users)
    };
    KeywordMatches {
        now: readers(operation.written_text().and_then(|text| text.as_str())).unwrap_or_default(),
        before: readers(replaced).unwrap_or_default(),
    }
}

/// Whether a name after an `@` is drawn as a mention. The mentions of an edit cannot say so for the text that it replaces.
fn is_mention(chat: &ChatState, conversation: ConversationId, spelling: &str) -> bool {
    let Ok(name) = names::refer(spelling) else { return false };
    match channels::id_of(chat, NameKind::User, &name) {
        _ if Crowd::of(spelling).is_some() || chat.accounts.user(&name).is_some() => true,
        Some(handle) if chat.handles.channel_of_handle(handle).is_some() => true,
        _ => {
            let mut fitting =
                chat.accounts.also_known_as(&name).filter(|user| hears_keywords(chat, *user, conversation));
            fitting.next().is_some_and(|first| fitting.all(|user| user == first))
        }
    }
}

/// The names of custom emoji between the colons of a text. This goes through all emoji once, however many the text has.
fn custom_emoji_in<'a>(chat: &'a ChatState, text: &str) -> BTreeSet<&'a str> {
    let typed: BTreeSet<_> = text.split(':').collect();
    chat.files.emoji_after(0).map(|(_, name, _)| name).filter(|name| typed.contains(name)).collect()
}

/// The conversation of an operation that still has names instead of ids.
pub fn requested_conversation(chat: &ChatState, operation: &Operation) -> Option<ConversationId> {
    match operation.handler().conversation()? {
        ConversationRef::Channel(name) => {
            channels::id_of(chat, NameKind::Channel, name.name()?).map(ConversationId::Channel)
        }
        ConversationRef::User(name) => {
            channels::id_of(chat, NameKind::User, name.name()?).map(ConversationId::User)
        }
    }
}

fn hears_keywords(chat: &ChatState, user: Index, conversation: ConversationId) -> bool {
    let takes_part = match conversation {
        ConversationId::Channel(channel) => chat.channels.is_member(user, channel),
        ConversationId::User(recipient) => user == recipient,
    };
    takes_part && !chat.accounts.is_removed(user)
}

/// Adds its matches to the message or the edit that is being applied.
pub(crate) fn call_by_keywords(
    chat: &mut ChatState,
    conversation: ConversationId,
    mut matches: KeywordMatches,
) {
    // Somebody may have left since the request arrived.
    matches.now.retain(|user| hears_keywords(chat, *user, conversation));
    for change in &mut chat.changes {
        if let Change::Posted { author, keywords, .. } | Change::Edited { author, keywords, .. } = change {
            matches.now.remove(author);
            *keywords = matches;
            return;
        }
    }
}
