//! Previews of links. A gateway fetches the title and the description once, and the log keeps them, so readers contact nobody.
//!
//! **Keeps**, for each message with a preview, the entry that holds it. It also keeps whose present text is to get none.

pub(super) mod operations;

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::{Operation, Record, first_link};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::messages::revisions::Revisions;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Previews {
    /// `None` for a preview that is declined.
    entries: Revisions,
}

impl Previews {
    /// About how many bytes of memory they take.
    pub(super) const fn memory(&self) -> u64 {
        self.entries.memory()
    }
}

impl Previews {
    pub(crate) fn preview_of(&self, message: Index) -> Option<Index> {
        self.entries.get(message).flatten()
    }

    /// Whether the present text of a message is to get no preview.
    pub fn is_preview_declined(&self, message: Index) -> bool {
        self.entries.get(message) == Some(None)
    }

    /// Whether this is an edit that keeps a link which has no preview. Correcting a word must not bring one.
    pub fn keeps_link_without_preview(&self, operation: &Operation, message: &Record) -> bool {
        let Operation::EditMessage(edit) = operation else { return false };
        let Some(link) = edit.message.as_str().and_then(first_link) else { return false };
        self.preview_of(message.index).is_none() && message.text().and_then(first_link) == Some(link)
    }
}

/// Declines a preview for the text that the entry `index` has just written.
pub(crate) fn decline_preview_of(chat: &mut ChatState, operation: &Operation, index: Index) {
    if let Operation::EditMessage(edit) = operation {
        decline_preview(chat, edit.target);
    } else if operation.text().is_some() {
        decline_preview(chat, index);
    }
}

fn decline_preview(chat: &mut ChatState, message: Index) {
    remove_preview(chat, message);
    if chat.cluster.rules().remembers_declined_previews() {
        chat.previews.entries.insert(message, None);
    }
}

pub(crate) fn remove_preview(chat: &mut ChatState, message: Index) {
    chat.erasures.extend(chat.previews.preview_of(message).map(ErasableData::Text));
    chat.previews.entries.remove(message);
}
