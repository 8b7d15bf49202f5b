//! Checks what the index proposes, newest first.

use std::ops::RangeInclusive;

use papo_protocol::Timeline;
use papo_protocol::log::{Entry, Index};
use papo_protocol::search::Excerpt;

use crate::history::reads::messages::find::Stored;
use crate::search::checker::Checker;
use crate::search::deadline::{Deadline, Late, TimedSegment, Unread};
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
    pub(in crate::search) highlights: Vec<String>,
    pub(in crate::search) excerpts: Vec<Excerpt>,
}

impl Hit {
    /// It has no excerpts yet.
    pub(in crate::search) fn load(
        tables: &dyn Tables,
        message: &Document,
        highlights: Vec<String>,
    ) -> Option<Self> {
        let stored = Stored::load(tables, message.timeline, message.entry.index)?;
        // The texts differ if the message was edited between the two reads.
        let is_same = stored.entry.payload.operation()?.text() == message.entry.payload.operation()?.text();
        is_same.then(|| Self { stored, timeline: message.timeline, excerpts: Vec::new(), highlights })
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
    let candidates = |number: usize, deadline: Deadline<'_>| {
        proposed(tables, index, criteria, &stretches[number].entries, deadline)
    };
    let checker = Checker::new(criteria);
    let mut entries = NewestFirst::new(tables, &stretches, before, candidates);
    // An entry that is no message may come later than its moment, because a segment knows only the times of messages.
    let mut reached = Moment::END;
    // The deadline holds after some progress, so that following `next` always ends.
    let mut deadline = Deadline::NEVER;
    let mut fill = || -> Result<(), Late> {
        while let Some((moment, entry)) = entries.next(deadline)? {
            if let Some((mut hit, message)) = check(tables, &checker, entry, deadline)? {
                if found.hits.len() == limit {
                    found.next = found.hits.last().map(|hit| hit.stored.entry.index);
                    break;
                }
                hit.excerpts = message.excerpts(&hit.highlights, deadline)?;
                found.hits.push(hit);
            }
            reached = reached.min(moment);
            deadline = Deadline::at(index, 1.0);
            deadline.check()?;
        }
        Ok(())
    };
    if fill().is_err() {
        found.next = Some(reached.index);
    }
    found
}

/// The candidates among these entries, ascending: all of them, if they are not indexed.
fn proposed(
    tables: &dyn Tables,
    index: &dyn SearchIndex,
    criteria: &Criteria,
    entries: &RangeInclusive<Index>,
    deadline: Deadline<'_>,
) -> Result<Vec<Index>, Late> {
    let Some(segment) = index.open(entries) else { return Ok(entries.clone().collect()) };
    let finder = Finder::new(TimedSegment { segment: &*segment, deadline }, tables, criteria);
    let mut messages = match finder.candidates() {
        Ok(messages) => messages,
        Err(Unread::Damaged) => return Ok(entries.clone().collect()),
        Err(Unread::Late) => return Err(Late),
    };
    messages.retain(|message| entries.contains(message));
    messages.extend(edited_since(tables, entries, segment.coverage().as_of));
    // A search can pause only at an entry that it has read, so every stretch offers one.
    messages.push(*entries.start());
    messages.sort_unstable();
    messages.dedup();
    Ok(messages)
}

fn check(
    tables: &dyn Tables,
    checker: &Checker<'_>,
    entry: Entry,
    deadline: Deadline<'_>,
) -> Result<Option<(Hit, Document)>, Late> {
    let Some(message) = Document::of(tables, entry) else { return Ok(None) };
    let highlights =
        checker.highlights(tables, &message, deadline)?.filter(|_| was_accepted(tables, &message.entry));
    let hit = highlights.and_then(|highlights| Hit::load(tables, &message, highlights.pieces));
    Ok(hit.map(|hit| (hit, message)))
}
