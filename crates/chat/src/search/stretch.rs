//! Divides the log into stretches that a search handles one at a time.

use std::ops::RangeInclusive;

use papo_protocol::log::Index;

use crate::search::{Coverage, SearchIndex};
use crate::views::Tables;
use crate::views::imports::Imports;

/// The most entries of a stretch that is not indexed.
const UNINDEXED: Index = 4096;

/// Entries that follow each other.
pub(super) struct Stretch {
    pub(super) entries: RangeInclusive<Index>,
    /// All its messages were written in these microseconds.
    pub(super) micros: RangeInclusive<u64>,
    /// The same for its imported messages, if it has some and is not indexed.
    pub(super) imported: Option<RangeInclusive<u64>>,
}

impl From<Coverage> for Stretch {
    fn from(Coverage { first, last, times: (oldest, newest), .. }: Coverage) -> Self {
        Self { entries: first..=last, micros: oldest.as_micros()..=newest.as_micros(), imported: None }
    }
}

impl Stretch {
    /// All applied entries: one stretch for each segment, and others for the gaps.
    pub(super) fn all(tables: &dyn Tables, index: &dyn SearchIndex) -> Vec<Self> {
        let applied = tables.applied();
        let mut stretches = Vec::new();
        let mut next = 1;
        for segment in index.coverage().into_iter().filter(|segment| segment.first <= applied) {
            stretches.extend(Self::unindexed(tables, next, segment.first - 1));
            stretches.push(Coverage { last: segment.last.min(applied), ..segment }.into());
            next = segment.last + 1;
        }
        stretches.extend(Self::unindexed(tables, next, applied));
        stretches
    }

    fn unindexed(tables: &dyn Tables, first: Index, last: Index) -> impl Iterator<Item = Self> {
        (first..=last).step_by(UNINDEXED as usize).map(move |first| {
            let entries = first..=last.min(first + UNINDEXED - 1);
            let arrival = || tables.entry(*entries.end()).map_or(u64::MAX, |entry| entry.time.as_micros());
            let imports = Imports::among(tables, &entries);
            let micros = match &imports {
                Some(Imports { micros, are_all: true }) => micros.clone(),
                Some(Imports { micros, are_all: false }) => 0..=arrival().max(*micros.end()),
                None => 0..=arrival(),
            };
            Self { entries, micros, imported: imports.map(|imports| imports.micros) }
        })
    }
}
