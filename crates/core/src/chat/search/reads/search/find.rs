//! Goes through the log from its end, and checks what the index proposes.

use crate::chat::Timeline;
use crate::chat::messages::reads::messages::find::Stored;
use crate::chat::search::{Candidates, Criteria, Document, SearchIndex, edited_since};
use crate::chat::views::{Tables, was_accepted};
use crate::log::Index;

/// How many entries that are not indexed are read before the index is asked again.
const UNINDEXED: Index = 64;

pub(super) struct Found {
    /// Newest first.
    pub(super) hits: Vec<Hit>,
    /// Messages before this index are left for the next page.
    pub(super) next: Option<Index>,
    pub(super) indexing: Option<u8>,
}

pub(super) struct Hit {
    pub(super) stored: Stored,
    pub(super) timeline: Timeline,
    pub(super) highlights: Vec<String>,
}

pub(super) fn page(
    tables: &dyn Tables,
    index: &dyn SearchIndex,
    criteria: &Criteria,
    before: Option<Index>,
    limit: usize,
) -> Found {
    let mut hits = Vec::new();
    let mut last = before.map_or(Index::MAX, |before| before.saturating_sub(1)).min(tables.applied());
    let next = 'pages: loop {
        if last == 0 {
            break None;
        }
        let (first, candidates) = candidates(tables, index, criteria, last);
        for candidate in candidates.into_iter().rev() {
            if let Some(hit) = check(tables, criteria, candidate) {
                if hits.len() == limit {
                    break 'pages hits.last().map(|hit: &Hit| hit.stored.entry.index);
                }
                hits.push(hit);
            }
            // The deadline is checked after some progress, so that following `next` always ends.
            if index.is_late() {
                break 'pages Some(candidate);
            }
        }
        if first > 1 && index.is_late() {
            break Some(first);
        }
        last = first - 1;
    };
    Found { hits, next, indexing: index.progress() }
}

/// The first entry of a stretch that ends at `last`, and its candidates, ascending.
fn candidates(
    tables: &dyn Tables,
    index: &dyn SearchIndex,
    criteria: &Criteria,
    last: Index,
) -> (Index, Vec<Index>) {
    let Some(Candidates { first, as_of, mut messages }) = index.candidates(tables, last, criteria) else {
        let first = last.saturating_sub(UNINDEXED) + 1;
        return (first, (first..=last).collect());
    };
    messages.extend(edited_since(tables, &(first..=last), as_of));
    messages.sort_unstable();
    messages.dedup();
    (first, messages)
}

fn check(tables: &dyn Tables, criteria: &Criteria, candidate: Index) -> Option<Hit> {
    let message = Document::load(tables, candidate)?;
    let highlights =
        criteria.highlights(tables, &message).filter(|_| was_accepted(tables, &message.entry))?;
    let stored = Stored::load(tables, message.timeline, candidate)?;
    // The texts differ if the message was edited between the two reads.
    let is_same = stored.entry.payload.operation()?.text() == message.entry.payload.operation()?.text();
    is_same.then_some(Hit { stored, timeline: message.timeline, highlights })
}
