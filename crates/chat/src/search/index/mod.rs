//! The index as a search sees it. It consists of *segments*, which each have the [`terms`] of a stretch of the log.

pub(super) mod candidates;
pub(crate) mod entries;
pub(crate) mod memory;
pub mod terms;

use std::ops::RangeInclusive;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use self::terms::{Place, Term};

/// Narrows a search down, and limits its time.
pub trait SearchIndex {
    /// What its segments cover, ascending. There may be gaps between them.
    fn coverage(&self) -> Vec<Coverage>;

    /// Opens the segment that covers all of these entries, if there is one.
    fn open(&self, entries: &RangeInclusive<Index>) -> Option<Box<dyn Segment + '_>>;

    /// The share of its time that the search has used. At 1, it must answer with what it has found so far.
    fn time_used(&self) -> f32;

    /// The percentage of the log that is indexed, while so much is missing that searches are slow.
    fn progress(&self) -> Option<u8>;
}

/// What a segment covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Coverage {
    /// The entry from which its [places](Place) count.
    pub first: Index,
    /// Its last entry.
    pub last: Index,
    /// It does not know the edits after this entry.
    pub as_of: Index,
    /// The times of its oldest and its newest message.
    pub times: (WallTime, WallTime),
}

impl Coverage {
    pub(super) const fn length(&self) -> usize {
        (self.last + 1 - self.first) as usize
    }
}

/// A segment that is open for reading.
pub trait Segment {
    /// What it covers.
    fn coverage(&self) -> Coverage;

    /// Passes on the terms in the ranges that are `wanted`, each with its places. All three are ascending, and the ranges
    /// do not overlap.
    ///
    /// # Errors
    /// If it is damaged.
    fn scan(
        &self,
        ranges: &[RangeInclusive<Term>],
        wanted: &dyn Fn(Term) -> bool,
        each: &mut dyn FnMut(Term, &[Place]),
    ) -> Result<(), Damaged>;
}

/// A segment could not be read. The index has dropped it, so its entries must be read from the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damaged;

/// Makes a search read every entry.
#[derive(Clone, Copy, Debug)]
pub struct NoIndex;

impl SearchIndex for NoIndex {
    fn coverage(&self) -> Vec<Coverage> {
        Vec::new()
    }

    fn open(&self, _: &RangeInclusive<Index>) -> Option<Box<dyn Segment + '_>> {
        None
    }

    fn time_used(&self) -> f32 {
        0.0
    }

    fn progress(&self) -> Option<u8> {
        None
    }
}
