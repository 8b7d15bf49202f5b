//! Writes that are accepted but change nothing. The views list them, so that they bring no event, and `receipt` can tell.
//!
//! Only the views know reactions and pins, so they notice those repeats by themselves. Texts are compared where a request enters,
//! because applying must not depend on them.

use papo_protocol::Operation;
use papo_protocol::clock::timestamp;
use papo_protocol::log::{Entry, Index, NameKind, NameRef, Text};

use crate::views::Change;
use crate::{ChatState, channels};

/// Whether a request gives a channel or a person the text that they have.
pub fn repeats_text(chat: &ChatState, operation: &Operation, author: Index) -> bool {
    compare_text(chat, operation, author).is_some_and(|(_, is_same)| is_same)
}

/// What the views must know if an entry may change nothing. Call it before the entry is applied.
pub(super) fn repetition(chat: &ChatState, entry: &Entry, operation: &Operation) -> Option<Change> {
    let is_repeat = match operation {
        Operation::InviteToChannel(invite) => {
            chat.channels.is_member(invite.user.id(0), invite.channel.id(0))
        }
        Operation::ArchiveChannel(archive) => chat.channels.is_archived(archive.channel.id(0)),
        Operation::UnarchiveChannel(unarchive) => !chat.channels.is_archived(unarchive.channel.id(0)),
        Operation::DeleteMessage(delete) => chat.messages.is_deleted_message(delete.target),
        // Each of the others changes something, has a text, or is no event.
        _ => false,
    };
    if is_repeat {
        return Some(Change::Repeated);
    }
    let extras = entry.extras();
    let compared_at = extras.unchanged_at?;
    let replaced = match operation {
        // Such an edit replaces or removes the message's blocks too.
        Operation::EditMessage(edit)
            if extras.writing.layout_follows || chat.messages.controls_of(edit.target).is_some() =>
        {
            return None;
        }
        Operation::EditMessage(edit) => chat.messages.revision(edit.target).unwrap_or(edit.target),
        other => compare_text(chat, other, entry.author.id(entry.index))?.0,
    };
    Some(Change::Restated { replaced, compared_at })
}

/// Returns the entry of the text that an operation replaces, and whether the new text is the same.
fn compare_text(chat: &ChatState, operation: &Operation, author: Index) -> Option<(Index, bool)> {
    let id = |kind, named: &NameRef| match named.name() {
        Some(name) => channels::id_of(chat, kind, name),
        None => Some(named.id(0)),
    };
    let (present, new) = match operation {
        Operation::SetSubject(set) => {
            let channel = id(NameKind::Channel, &set.channel)?;
            let is_same = chat.channels.subject(channel) == set.subject.as_ref().and_then(Text::as_str);
            return Some((chat.channels.subject_changed_at(channel), is_same));
        }
        Operation::RenameChannel(rename) => {
            let channel = id(NameKind::Channel, &rename.channel)?;
            let is_same = rename.title.as_str() == Some(&chat.channels.present_name(channel));
            return Some((chat.channels.named_at(channel), is_same));
        }
        Operation::SetProfile(set) => (chat.accounts.stored_display_name(author)?, &set.display_name),
        Operation::SetDisplayName(set) => {
            (chat.accounts.stored_display_name(id(NameKind::User, &set.user)?)?, &set.display_name)
        }
        Operation::SetTimeZone(set) => (chat.preferences.stored_time_zone(author)?, &set.time_zone),
        Operation::SetStatus(set) => {
            let until = set.until.as_deref().and_then(timestamp::parse);
            let (text, _) = chat.preferences.stored_status(author).filter(|(_, end)| *end == until)?;
            (text, &set.text)
        }
        // No event tells of another text.
        _ => return None,
    };
    Some((present.set, new.as_ref().and_then(Text::as_str) == Some(&present.text)))
}
