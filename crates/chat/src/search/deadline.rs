//! Ends the work of a search that has used its time.
//!
//! Between two looks at the clock lies at most one pass over a text, or one scan of a segment.

use std::ops::RangeInclusive;

use super::terms::{Place, Term};
use super::{Damaged, SearchIndex, Segment};

/// When a piece of work must end.
#[derive(Clone, Copy)]
pub(super) struct Deadline<'a>(Option<(&'a dyn SearchIndex, f32)>);

/// The deadline has passed, and the work is unfinished.
#[derive(Clone, Copy, Debug)]
pub(super) struct Late;

/// Why a segment was not read.
#[derive(Clone, Copy, Debug)]
pub(super) enum Unread {
    Damaged,
    Late,
}

impl<'a> Deadline<'a> {
    /// For the work without which a search would make no progress.
    pub(super) const NEVER: Self = Self(None);

    /// Passes when the search has used this share of its time.
    pub(super) const fn at(index: &'a dyn SearchIndex, share: f32) -> Self {
        Self(Some((index, share)))
    }

    pub(super) fn check(self) -> Result<(), Late> {
        if self.0.is_some_and(|(index, share)| index.time_used() >= share) { Err(Late) } else { Ok(()) }
    }
}

/// A segment that can be read until a deadline.
#[derive(Clone, Copy)]
pub(super) struct TimedSegment<'a> {
    pub(super) segment: &'a dyn Segment,
    pub(super) deadline: Deadline<'a>,
}

impl TimedSegment<'_> {
    /// Does a [`Segment::scan`].
    pub(super) fn scan(
        self,
        ranges: &[RangeInclusive<Term>],
        wanted: &dyn Fn(Term) -> bool,
        each: &mut dyn FnMut(Term, &[Place]),
    ) -> Result<(), Unread> {
        self.deadline.check().map_err(|Late| Unread::Late)?;
        self.segment.scan(ranges, wanted, each).map_err(|Damaged| Unread::Damaged)
    }
}
