//! Previews of links. A gateway fetches the title and the description once, and the log keeps them, so readers contact nobody.
//!
//! **Keeps**, for each message with a preview, the entry that holds it.
//!
//! **Uses** `messages`. Against the order, that removes a preview whenever it erases the text of its message.

pub(super) mod operations;
pub(super) mod reads;

use serde::{Deserialize, Serialize};

use super::ChatState;
use super::messages::revisions::Revisions;
use crate::log::{ErasableData, Index};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Previews {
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

    pub(super) fn remove_preview(&mut self, message: Index) {
        self.erasures.extend(self.preview_of(message).map(ErasableData::Text));
        self.previews.entries.remove(message);
    }
}
