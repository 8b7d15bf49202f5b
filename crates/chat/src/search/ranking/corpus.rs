//! The messages that the reader may read, and which of them have each wanted word.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use papo_protocol::log::Index;

use super::lookup::{Lookup, Matches};
use super::wanted::Wanted;
use crate::search::index::candidates::Finder;
use crate::search::index::entries::Entries;
use crate::search::index::memory::MemorySegment;
use crate::search::stretch::Stretch;
use crate::search::{Coverage, Criteria, Damaged, SearchIndex, Segment};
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
    pub(super) fn read(
        tables: &dyn Tables,
        index: &'a dyn SearchIndex,
        strict: &Criteria,
        wanted: &[Wanted],
    ) -> Result<Self, Damaged> {
        let wanted: &[_] = &wanted.iter().map(Lookup::new).collect::<Vec<_>>();
        let mut corpus = Self::default();
        let mut stretches = Stretch::all(tables, index);
        stretches.sort_by_key(|stretch| Reverse((*stretch.micros.end(), *stretch.entries.end())));
        for Stretch { entries, .. } in stretches {
            if corpus.must_end(index) {
                break;
            }
            let mut unindexed = match index.open(&entries) {
                Some(segment) => {
                    let edited = edited_since(tables, &entries, segment.coverage().as_of);
                    corpus.add(Part::new(segment, tables, strict, &entries, &edited)?, wanted)?;
                    edited
                }
                None => entries.clone().collect(),
            };
            while !unindexed.is_empty()
                && !corpus.must_end(index)
                && let Some(segment) = MemorySegment::take(tables, &strict.scope, &mut unindexed)
            {
                corpus.bytes += segment.bytes();
                corpus.add(Part::new(Box::new(segment), tables, strict, &entries, &[])?, wanted)?;
            }
        }
        while let Some(part) = corpus.ruled_out.pop()
            && !corpus.must_end(index)
        {
            corpus.count(part, wanted)?;
        }
        Ok(corpus)
    }

    fn must_end(&mut self, index: &dyn SearchIndex) -> bool {
        // A search that has waited for others still gets its first part.
        self.is_cut_short |= self.bytes > MAX_BYTES || self.bytes > 0 && index.time_used() >= TIME_SHARE;
        self.is_cut_short
    }

    fn add(&mut self, part: Part<'a>, wanted: &[Lookup<'_>]) -> Result<(), Damaged> {
        self.bytes += 3 * part.readable.bytes();
        if part.allowed.count() > 0 {
            self.count(part, wanted)?;
        } else if part.readable.count() > 0 {
            self.ruled_out.push(part);
        }
        Ok(())
    }

    fn count(&mut self, mut part: Part<'a>, wanted: &[Lookup<'_>]) -> Result<(), Damaged> {
        part.matches =
            wanted.iter().map(|word| word.find(&*part.segment, &part.readable)).collect::<Result<_, _>>()?;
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
    ) -> Result<Self, Damaged> {
        let Coverage { first, last, .. } = segment.coverage();
        let finder = Finder::new(&*segment, tables, strict);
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
