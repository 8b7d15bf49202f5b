//! Previews of links. A gateway fetches the title and the description once, and the log keeps them, so readers contact nobody.
//!
//! **Keeps**, for each message with a preview, the entry that holds it. It also keeps whose present text is to get none.
//!
//! **Uses** `messages`. Against the order, that removes a preview whenever it erases the text of its message.

pub(super) mod operations;
pub(super) mod reads;

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::{Operation, Record, first_link};
use serde::{Deserialize, Serialize};

use super::ChatState;
use super::messages::revisions::Revisions;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Previews {
    /// `None` for a preview that is declined.
    entries: Revisions,
}

impl Previews {
    /// About how many bytes of memory they take.
    pub(super) const fn memory(&self) -> u64 {
        self.entries.memory()
    }
}

impl ChatState {
    fn preview_of(&self, message: Index) -> Option<Index> {
        self.previews.entries.get(message).flatten()
    }

    /// Whether the present text of a message is to get no preview.
    pub fn is_preview_declined(&self, message: Index) -> bool {
        self.previews.entries.get(message) == Some(None)
    }

    /// Whether this is an edit that keeps a link which has no preview. Correcting a word must not bring one.
    pub fn keeps_link_without_preview(&self, operation: &Operation, message: &Record) -> bool {
        let Operation::EditMessage(edit) = operation else { return false };
        let Some(link) = edit.message.as_str().and_then(first_link) else { return false };
        self.preview_of(message.index).is_none() && message.text().and_then(first_link) == Some(link)
    }

    /// Declines a preview for the text that the entry `index` has just written.
    pub(super) fn decline_preview_of(&mut self, operation: &Operation, index: Index) {
        if let Operation::EditMessage(edit) = operation {
            self.decline_preview(edit.target);
        } else if operation.text().is_some() {
            self.decline_preview(index);
        }
    }

    fn decline_preview(&mut self, message: Index) {
        self.remove_preview(message);
        if self.rules().remembers_declined_previews() {
            self.previews.entries.insert(message, None);
        }
    }

    pub(super) fn remove_preview(&mut self, message: Index) {
        self.erasures.extend(self.preview_of(message).map(ErasableData::Text));
        self.previews.entries.remove(message);
    }
}
