//! The messages in which a text goes on that is too long for one.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Refusal;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use super::Messages;

/// Parts are listed under their author, so nobody can add one to the message of somebody else.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Parts {
    /// For each later part, its author and the first part.
    origins: BTreeMap<Index, (Index, Index)>,
    /// The same by author, first part and later part.
    later: BTreeSet<(Index, Index, Index)>,
}

impl Parts {
    pub(super) fn remove(&mut self, part: Index) {
        if let Some((author, first)) = self.origins.remove(&part) {
            self.later.remove(&(author, first, part));
        }
    }
}

impl Messages {
    /// The first part of a long text, if this message is a later one.
    pub(crate) fn first_part_of(&self, message: Index) -> Option<Index> {
        self.parts.origins.get(&message).map(|(_, first)| *first)
    }

    pub(crate) fn later_parts(&self, author: Index, first: Index) -> impl Iterator<Item = Index> {
        let range = (author, first, 0)..=(author, first, Index::MAX);
        self.parts.later.range(range).map(|(.., part)| *part)
    }

    pub(crate) fn add_part(&mut self, author: Index, first: Index, part: Index) {
        if first < part && self.first_part_of(part).is_none() {
            self.parts.origins.insert(part, (author, first));
            self.parts.later.insert((author, first, part));
        }
    }

    /// Returns the first part of the text that ends with `last`. Of two writers who continue the same part, the second is refused.
    pub(super) fn require_last_part(&self, author: Index, last: Index) -> Result<Index, Refusal> {
        let first = self.first_part_of(last).unwrap_or(last);
        let is_last = self.later_parts(author, first).all(|part| part <= last);
        if is_last && !self.is_deleted_message(last) { Ok(first) } else { Err(Refusal::TextChanged) }
    }
}
