//! A segment that one search builds for itself, of entries that the index lacks.
//!
//! Terms are a little less exact than texts. A ranking counts terms everywhere, so it does not depend on where the index ends.

use std::ops::RangeInclusive;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::terms::{self, PLACE_MASK, Place, Posting, Term};
use crate::search::{Coverage, Damaged, Document, Scope, Segment};
use crate::views::{Tables, was_accepted};

/// Building one ends at either limit, so that the search can look at its clock.
const MAX_ENTRIES: usize = 1024;
const MAX_TEXT_BYTES: usize = 128 * 1024;

pub(in crate::search) struct MemorySegment {
    coverage: Coverage,
    postings: Vec<Posting>,
}

impl MemorySegment {
    /// Takes some entries from the end of a list, and indexes the messages among them that are in the scope. The list is
    /// ascending, and spans no more than a segment can. `None` if it is empty.
    pub(in crate::search) fn take(
        tables: &dyn Tables,
        scope: &Scope,
        entries: &mut Vec<Index>,
    ) -> Option<Self> {
        let last = *entries.last()?;
        let first = entries[entries.len().saturating_sub(MAX_ENTRIES)];
        let mut times = (WallTime::NEVER, WallTime::from_nanos(i64::MIN));
        let mut postings = Vec::new();
        let mut bytes = 0;
        while bytes < MAX_TEXT_BYTES
            && let Some(index) = entries.pop_if(|index| *index >= first)
        {
            let Some(message) = Document::load(tables, index) else { continue };
            bytes += message.texts().map(str::len).sum::<usize>();
            if scope.includes(message.timeline) && was_accepted(tables, &message.entry) {
                terms::add(&mut postings, (index - first) as u16, &message);
                times = (times.0.min(message.time), times.1.max(message.time));
            }
        }
        postings.sort_unstable();
        postings.dedup();
        postings.shrink_to_fit();
        Some(Self { coverage: Coverage { first, last, as_of: Index::MAX, times }, postings })
    }

    pub(in crate::search) fn bytes(&self) -> usize {
        size_of_val(self.postings.as_slice())
    }
}

impl Segment for MemorySegment {
    fn coverage(&self) -> Coverage {
        self.coverage
    }

    fn scan(
        &self,
        ranges: &[RangeInclusive<Term>],
        wanted: &dyn Fn(Term) -> bool,
        each: &mut dyn FnMut(Term, &[Place]),
    ) -> Result<(), Damaged> {
        let term_of = |posting: &Posting| posting & !PLACE_MASK;
        for range in ranges {
            let start = self.postings.partition_point(|posting| term_of(posting) < *range.start());
            let rest = &self.postings[start..];
            let in_range = &rest[..rest.partition_point(|posting| term_of(posting) <= *range.end())];
            for run in in_range.chunk_by(|one, other| term_of(one) == term_of(other)) {
                let term = term_of(&run[0]);
                if wanted(term) {
                    let places: Vec<_> = run.iter().map(|posting| (posting & PLACE_MASK) as Place).collect();
                    each(term, &places);
                }
            }
        }
        Ok(())
    }
}
