//! Messages: sending, editing, deleting, reacting and pinning.
//!
//! **Keeps** which messages are edited, deleted, have controls, continue another or have just expired. Texts are in the log, and all else is in the [views](super::views).

pub(super) mod authored;
pub(super) mod operations;
mod parts;
pub(super) mod reactions;
pub(super) mod revisions;
pub(super) mod writing;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::{Refusal, Timeline};
use serde::{Deserialize, Serialize};

use self::parts::Parts;
use self::revisions::Revisions;
use crate::ending::Ending;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, files};

pub use self::authored::*;
pub(crate) use self::writing::*;

/// How many of the last expired entries the state remembers.
const JUST_EXPIRED: usize = 1024;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Messages {
    /// For each edited message, the entry that holds its text; `None` for a deleted message. The views know this too, but
    /// only applying can decide what the second of two simultaneous edits erases.
    revisions: Revisions,
    /// For each message with controls or a layout, the entry that holds them.
    controls: Revisions,
    parts: Parts,
    /// The conversations whose last message cannot be unread.
    backfilling: BTreeSet<Timeline>,
    /// The conversations whose last message is imported, each with the time of that message.
    imported_until: BTreeMap<Timeline, WallTime>,
    /// The users whose messages are being deleted, each with the entry that asked for it.
    pub(crate) bulk_deletions: BTreeMap<Index, Index>,
    /// An edit may have been authorized just before its message expired.
    just_expired: VecDeque<Index>,
}

impl Messages {
    /// About how many bytes of memory edits and deletions take.
    pub(super) fn memory(&self) -> u64 {
        self.revisions.memory() + self.controls.memory()
    }
}

impl Messages {
    /// The edit that holds the text of a message, if it was edited and is not deleted.
    pub(crate) fn revision(&self, message: Index) -> Option<Index> {
        self.revisions.get(message).flatten()
    }

    /// The entry that holds the buttons and menus of a message.
    pub(crate) fn controls_of(&self, message: Index) -> Option<Index> {
        self.controls.get(message).flatten()
    }

    /// Refuses controls or a preview that were made for the text in the entry `revision`, if the message has lost that text.
    pub(crate) fn require_revision(
        &self,
        context: ApplyContext,
        message: Index,
        revision: Option<Index>,
    ) -> Result<(), Refusal> {
        let present = self.revision(message).unwrap_or(message);
        let is_outdated =
            revision.is_some_and(|revision| revision != present) || self.has_just_expired(message);
        if is_outdated && !context.is_restored { Err(Refusal::NoSuchMessage) } else { Ok(()) }
    }

    pub(crate) fn is_deleted_message(&self, message: Index) -> bool {
        self.revisions.get(message) == Some(None)
    }

    pub(crate) fn has_just_expired(&self, message: Index) -> bool {
        self.just_expired.contains(&message)
    }

    pub(crate) fn is_deleting_messages_of(&self, user: Index) -> bool {
        self.bulk_deletions.contains_key(&user)
    }

    pub(crate) fn end_in_messages(&mut self, ending: Ending) {
        match ending {
            Ending::ChannelDeleted(channel) => {
                self.imported_until.remove(&Timeline::Channel(channel));
                self.backfilling.remove(&Timeline::Channel(channel));
            }
            Ending::Sessions(..)
            | Ending::SessionKey
            | Ending::Credentials(_)
            | Ending::AccountDeactivated(_)
            | Ending::AccountDeleted(_) => {}
        }
    }
}

/// Call it when a message is gone. Its controls and its preview repeat parts of its text.
fn remove_extras(chat: &mut ChatState, message: Index) {
    remove_controls(chat, message);
    chat.messages.parts.remove(message);
    chat.programs.hooks.end_key_of(message);
    chat.end_text(message);
}

fn remove_controls(chat: &mut ChatState, message: Index) {
    chat.erasures.extend(chat.messages.controls_of(message).map(ErasableData::Text));
    chat.messages.controls.remove(message);
}

/// Erases the text and the files of a message that has reached its age, or of an entry that changed one.
pub(crate) fn expire_entry(chat: &mut ChatState, entry: Index) {
    let edit = chat.messages.revision(entry);
    chat.erasures.extend([entry].into_iter().chain(edit).map(ErasableData::Text));
    files::end_files_of(chat, entry);
    remove_extras(chat, entry);
    chat.messages.revisions.remove(entry);
    if chat.messages.just_expired.len() == JUST_EXPIRED {
        chat.messages.just_expired.pop_front();
    }
    chat.messages.just_expired.push_back(entry);
}

/// Notes whether time may go back at the message that is being applied. It can only do so at or after an imported one.
fn note_time_of_message(chat: &mut ChatState, timeline: Timeline, context: ApplyContext) {
    let previous = if context.is_imported {
        chat.messages.imported_until.insert(timeline, context.time)
    } else {
        chat.messages.imported_until.remove(&timeline)
    };
    if previous.map_or(context.is_imported, |time| time > context.time) {
        chat.note(Change::Rewound);
    }
}
