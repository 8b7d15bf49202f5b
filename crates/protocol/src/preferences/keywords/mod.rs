mod folded;
mod index;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::log::Index;

pub(crate) use crate::preferences::keywords::folded::Folded;
pub use crate::preferences::keywords::index::KeywordIndex;

/// Whose keywords a message or an edit has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct KeywordMatches {
    /// The users with a keyword in its text.
    pub now: BTreeSet<Index>,
    /// The same for the text that an edit replaces. An edit begins and ends calls only where the two differ.
    pub before: BTreeSet<Index>,
}

impl KeywordMatches {
    /// Whether it concerns nobody.
    pub fn is_empty(&self) -> bool {
        self.now.is_empty() && self.before.is_empty()
    }
}
