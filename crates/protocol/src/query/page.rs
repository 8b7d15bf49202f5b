//! The size and the range of a page.

use serde::{Deserialize, Serialize};

use crate::log::Index;

/// The most messages or records in one page.
pub const PAGE_ITEMS: usize = 200;
/// How many messages or records a page has when the request does not say.
pub const PAGE_DEFAULT: usize = 50;
/// Largest page, in bytes of its items, even if more was requested. It keeps replies below the 1 MiB that a bound socket accepts.
pub const PAGE_BYTES: usize = 512 * 1024;

/// The most items of a page: 1 to [`PAGE_ITEMS`], whatever was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Option<u64>", into = "usize")]
pub struct Limit(usize);

impl Limit {
    /// The nearest valid limit.
    pub fn new(limit: usize) -> Self {
        Self(limit.clamp(1, PAGE_ITEMS))
    }

    /// The number of items.
    pub const fn get(self) -> usize {
        self.0
    }
}

impl Default for Limit {
    fn default() -> Self {
        Self(PAGE_DEFAULT)
    }
}

impl From<Option<u64>> for Limit {
    fn from(limit: Option<u64>) -> Self {
        limit.map_or_else(Self::default, |limit| Self::new(usize::try_from(limit).unwrap_or(usize::MAX)))
    }
}

/// Which page of a conversation to read. Every page is in ascending order, and the bounds are exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PageRange {
    /// The last messages.
    Newest,
    /// The last messages before an index: reading backwards.
    Before(Index),
    /// The first messages after an index: reading on.
    After(Index),
    /// The first messages after `after` and before `before`, to fill a gap.
    Between {
        /// The message before the gap.
        after: Index,
        /// The message after the gap.
        before: Index,
    },
}

impl PageRange {
    /// Returns the page after one index and before another, if these are given.
    pub fn new(after: Option<Index>, before: Option<Index>) -> Self {
        match (after, before) {
            (None, None) => Self::Newest,
            (None, Some(before)) => Self::Before(before),
            (Some(after), None) => Self::After(after),
            (Some(after), Some(before)) => Self::Between { after, before },
        }
    }

    /// Returns the indices that [`PageRange::new`] was given.
    pub fn bounds(self) -> (Option<Index>, Option<Index>) {
        match self {
            Self::Newest => (None, None),
            Self::Before(before) => (None, Some(before)),
            Self::After(after) => (Some(after), None),
            Self::Between { after, before } => (Some(after), Some(before)),
        }
    }
}

impl From<Limit> for usize {
    fn from(limit: Limit) -> Self {
        limit.0
    }
}
