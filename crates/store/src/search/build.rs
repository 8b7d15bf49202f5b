//! Gathers the postings of one segment, in small steps.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Instant;

use papo_chat::search::Document;
use papo_chat::search::terms::{self, Posting};
use papo_protocol::log::Index;
use papo_service::Activity;

use super::segment::Header;
use crate::error::ReadError;
use crate::views::{SavedViews, ViewsReader};

/// How many entries one step reads.
const STEP: usize = 256;

/// A segment in memory.
pub(super) struct Build {
    pub(super) header: Header,
    /// The last entry that it is to cover.
    pub(super) until: Index,
    /// How many more postings it may take. Repetitions count too, so that this also bounds the time of building it again.
    pub(super) room: usize,
    pub(super) postings: Vec<Posting>,
    pub(super) saved: Arc<SavedViews>,
    pub(super) began: Instant,
    /// The segment with erased words that it replaces.
    pub(super) dirty: Option<Header>,
}

impl Build {
    /// Adds the next few entries. If some cannot be read, the segment ends before them, and they are reported and returned.
    pub(super) fn step(&mut self, views: &ViewsReader) -> Result<Option<RangeInclusive<Index>>, ReadError> {
        let mut accepted = views.accepted(&self.saved, self.header.last, STEP)?;
        let reach = accepted.get(STEP - 1).map_or(self.until, |last| (*last).min(self.until));
        accepted.retain(|index| *index <= reach);
        let unreadable = match self.add(views, &accepted) {
            Err(ReadError::DamagedEntry { .. }) => self.add_until_damage(views, &accepted)?,
            added => added.map(|()| None)?,
        };
        self.header.last = reach.min(self.until);
        Ok(unreadable)
    }

    /// The damaged entry may be a message's edit or file, so only reading each message alone shows which one needs it.
    fn add_until_damage(
        &mut self,
        views: &ViewsReader,
        entries: &[Index],
    ) -> Result<Option<RangeInclusive<Index>>, ReadError> {
        for (at, &first) in entries.iter().enumerate() {
            match self.add(views, &[first]) {
                Ok(()) if first == self.until => break,
                Err(error @ ReadError::DamagedEntry { .. }) => {
                    views.report(error);
                    self.until = first - 1;
                    let is_unreadable = |index: &&Index| {
                        views.tables_at_once(&self.saved, |tables| drop(tables.entry(**index))).is_err()
                    };
                    let last = entries[at + 1..].iter().take_while(is_unreadable).last();
                    return Ok(Some(first..=*last.unwrap_or(&first)));
                }
                added => added?,
            }
        }
        Ok(None)
    }

    /// Adds the entries until the segment is full. After an error, it has none of them.
    fn add(&mut self, views: &ViewsReader, entries: &[Index]) -> Result<(), ReadError> {
        let (mut header, mut until, length) = (self.header, self.until, self.postings.len());
        let mut room = self.room;
        let added = views.tables_at_once(&self.saved, |tables| {
            for &index in entries {
                Activity::Entry { index, target: "the search index" }.run(|| {
                    let Some(message) = Document::load(tables, index) else { return };
                    let count = terms::add(&mut self.postings, (index - header.first) as u16, &message);
                    room = room.saturating_sub(count);
                    header.times = (header.times.0.min(message.time), header.times.1.max(message.time));
                });
                if room == 0 {
                    (header.is_full, until) = (true, index);
                    break;
                }
            }
        });
        match added {
            Ok(()) => (self.header, self.until, self.room) = (header, until, room),
            Err(_) => self.postings.truncate(length),
        }
        added
    }
}
