//! The messages that the reader may read, and which of them have each wanted word.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use papo_protocol::log::Index;

use super::OVERTIME;
use super::lookup::{Lookup, Matches};
use super::wanted::Wanted;
use crate::search::deadline::{Deadline, TimedSegment, Unread};
use crate::search::index::candidates::Finder;
use crate::search::index::entries::Entries;
use crate::search::index::memory::MemorySegment;
use crate::search::stretch::Stretch;
use crate::search::{Coverage, Criteria, SearchIndex, Segment};
use crate::views::Tables;
use crate::views::rewrites::edited_since;

/// Counting ends at this share of the search's time, or with so much in memory. Older messages are then left out.
const TIME_SHARE: f32 = 0.7;
const MAX_BYTES: usize = 32 << 20;

#[derive(Default)]
pub(super) struct Corpus<'a> {
    pub(super) parts: Vec<Part<'a>>,
    pub(super) is_cut_short: bool,
    /// Parts that the filters rule out. They only refine the weights, so their words are counted last.
    ruled_out: Vec<Part<'a>>,
    bytes: usize,
}

/// What one segment contributes. No message is readable in two parts.
pub(super) struct Part<'a> {
    pub(super) segment: Box<dyn Segment + 'a>,
    pub(super) readable: Entries,
    /// The readable messages that may meet the strict conditions.
    pub(super) allowed: Entries,
    pub(super) with_long_files: Entries,
    /// For each wanted word.
    pub(super) matches: Vec<Matches>,
}

/// How many readable messages there are, and how many of them are in each set of [`Matches`].
#[derive(Clone, Copy, Default)]
pub(super) struct Counts {
    pub(super) readable: usize,
    pub(super) close: usize,
    pub(super) others: usize,
}

impl<'a> Corpus<'a> {
    /// Adds parts, newest first. If it is late, it keeps those that are complete.
    pub(super) fn read(
        &mut self,
        tables: &dyn Tables,
        index: &'a dyn SearchIndex,
        strict: &Criteria,
        wanted: &[Wanted],
    ) -> Result<(), Unread> {
        let wanted: &[_] = &wanted.iter().map(Lookup::new).collect::<Vec<_>>();
        let deadline = Deadline::at(index, OVERTIME);
        let mut stretches = Stretch::all(tables, index);
        stretches.sort_by_key(|stretch| Reverse((*stretch.micros.end(), *stretch.entries.end())));
        for Stretch { entries, .. } in stretches {
            if self.must_end(index) {
                break;
            }
            let mut unindexed = match index.open(&entries) {
                Some(segment) => {
                    let edited = edited_since(tables, &entries, segment.coverage().as_of);
                    self.add(
                        Part::new(segment, tables, strict, &entries, &edited, deadline)?,
                        wanted,
                        deadline,
                    )?;
                    edited
                }
                None => entries.clone().collect(),
            };
            while !unindexed.is_empty()
                && !self.must_end(index)
                && let Some(segment) = MemorySegment::take(tables, &strict.scope, &mut unindexed)
            {
                self.bytes += segment.bytes();
                self.add(
                    Part::new(Box::new(segment), tables, strict, &entries, &[], deadline)?,
                    wanted,
                    deadline,
                )?;
            }
        }
        while let Some(part) = self.ruled_out.pop()
            && !self.must_end(index)
        {
            self.count(part, wanted, deadline)?;
        }
        Ok(())
    }

    fn must_end(&mut self, index: &dyn SearchIndex) -> bool {
        // A search that was held up still gets its first part.
        self.is_cut_short |= self.bytes > MAX_BYTES || self.bytes > 0 && index.time_used() >= TIME_SHARE;
        self.is_cut_short
    }

    fn add(&mut self, part: Part<'a>, wanted: &[Lookup<'_>], deadline: Deadline<'_>) -> Result<(), Unread> {
        self.bytes += 3 * part.readable.bytes();
        if part.allowed.count() > 0 {
            self.count(part, wanted, deadline)?;
        } else if part.readable.count() > 0 {
            self.ruled_out.push(part);
        }
        Ok(())
    }

    fn count(
        &mut self,
        mut part: Part<'a>,
        wanted: &[Lookup<'_>],
        deadline: Deadline<'_>,
    ) -> Result<(), Unread> {
        let segment = TimedSegment { segment: &*part.segment, deadline };
        part.matches =
            wanted.iter().map(|word| word.find(segment, &part.readable)).collect::<Result<_, _>>()?;
        self.bytes += 2 * wanted.len() * part.readable.bytes();
        self.parts.push(part);
        Ok(())
    }

    /// The counts of the wanted word with this number.
    pub(super) fn counts(&self, word: usize) -> Counts {
        let mut counts = Counts::default();
        for part in &self.parts {
            counts.readable += part.readable.count();
            counts.close += part.matches[word].close.count();
            counts.others += part.matches[word].others.count();
        }
        counts
    }
}

impl<'a> Part<'a> {
    /// Takes only these `entries` of the segment, without the `outdated` ones.
    fn new(
        segment: Box<dyn Segment + 'a>,
        tables: &dyn Tables,
        strict: &Criteria,
        entries: &RangeInclusive<Index>,
        outdated: &[Index],
        deadline: Deadline<'_>,
    ) -> Result<Self, Unread> {
        let Coverage { first, last, .. } = segment.coverage();
        let finder = Finder::new(TimedSegment { segment: &*segment, deadline }, tables, strict);
        let mut readable = finder.readable()?;
        let outside = (first..*entries.start()).chain(entries.end() + 1..=last);
        for entry in outside.chain(outdated.iter().copied()) {
            readable.remove((entry - first) as usize);
        }
        let mut allowed = readable.clone();
        finder.narrow(&mut allowed, &strict.conditions)?;
        let with_long_files = finder.with_long_files()?;
        Ok(Self { segment, readable, allowed, with_long_files, matches: Vec::new() })
    }
}
