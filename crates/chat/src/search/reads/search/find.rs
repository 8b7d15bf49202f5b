//! Checks what the index proposes, newest first.

use std::ops::RangeInclusive;

use papo_protocol::Timeline;
use papo_protocol::log::{Entry, Index};
use papo_protocol::search::Excerpt;

use crate::history::reads::messages::find::Stored;
use crate::search::index::candidates::Finder;
use crate::search::newest_first::{Moment, NewestFirst};
use crate::search::stretch::Stretch;
use crate::search::{Criteria, Document, SearchIndex};
use crate::views::rewrites::edited_since;
use crate::views::{Tables, was_accepted};

pub(in crate::search) struct Found {
    pub(in crate::search) hits: Vec<Hit>,
    /// Messages that were written before this entry are left for the next page.
    pub(in crate::search) next: Option<Index>,
    pub(in crate::search) indexing: Option<u8>,
}

pub(in crate::search) struct Hit {
    pub(super) stored: Stored,
    pub(super) timeline: Timeline,
    pub(super) highlights: Vec<String>,
    pub(super) excerpts: Vec<Excerpt>,
}

impl Hit {
    pub(in crate::search) fn load(
        tables: &dyn Tables,
        message: &Document,
        highlights: Vec<String>,
    ) -> Option<Self> {
        let stored = Stored::load(tables, message.timeline, message.entry.index)?;
        // The texts differ if the message was edited between the two reads.
        let is_same = stored.entry.payload.operation()?.text() == message.entry.payload.operation()?.text();
        is_same.then(|| Self {
            stored,
            timeline: message.timeline,
            excerpts: message.excerpts(&highlights),
            highlights,
        })
    }
}

pub(in crate::search) fn page(
    tables: &dyn Tables,
    index: &dyn SearchIndex,
    criteria: &Criteria,
    before: Option<Index>,
    limit: usize,
) -> Found {
    let mut found = Found { hits: Vec::new(), next: None, indexing: index.progress() };
    let stretches = Stretch::all(tables, index);
    let candidates = |number: usize| {
        let entries = &stretches[number].entries;
        proposed(tables, index, criteria, entries).unwrap_or_else(|| entries.clone().collect())
    };
    // An entry that is no message may come later than its moment, because a segment knows only the times of messages.
    let mut reached = Moment::END;
    for (moment, entry) in NewestFirst::new(tables, &stretches, before, candidates) {
        if let Some(hit) = check(tables, criteria, entry) {
            if found.hits.len() == limit {
                found.next = found.hits.last().map(|hit| hit.stored.entry.index);
                break;
            }
            found.hits.push(hit);
        }
        reached = reached.min(moment);
        // The deadline is checked after some progress, so that following `next` always ends.
        if index.time_used() >= 1.0 {
            found.next = Some(reached.index);
            break;
        }
    }
    found
}

/// The candidates among these entries, ascending. `None` if they are not indexed.
fn proposed(
    tables: &dyn Tables,
    index: &dyn SearchIndex,
    criteria: &Criteria,
    entries: &RangeInclusive<Index>,
) -> Option<Vec<Index>> {
    let segment = index.open(entries)?;
    let mut messages = Finder::new(&*segment, tables, criteria).candidates().ok()?;
    messages.retain(|message| entries.contains(message));
    messages.extend(edited_since(tables, entries, segment.coverage().as_of));
    // A search can pause only at an entry that it has read, so every stretch offers one.
    messages.push(*entries.start());
    messages.sort_unstable();
    messages.dedup();
    Some(messages)
}

fn check(tables: &dyn Tables, criteria: &Criteria, entry: Entry) -> Option<Hit> {
    let message = Document::of(tables, entry)?;
    let highlights =
        criteria.highlights(tables, &message).filter(|_| was_accepted(tables, &message.entry))?;
    Hit::load(tables, &message, highlights)
}
