//! Giving copies of entries to a servidor that [repairs](super::repairing) its own. Any role does that, even with holes in its log.

use std::ops::RangeInclusive;
use std::sync::Arc;

use super::{Copies, CopiesRequest, FETCH_BYTES, FETCH_ENTRIES, Message, Output, SharedState};
use crate::StateMachine;
use crate::log::{Index, LogEntry, Position};
use crate::repair::{Findings, StoredEntry};
use crate::voters::ServerId;

/// An answer that waits for the disk. Its numbers are from before the read, so that they hold for whatever it returns.
#[derive(Debug)]
pub(super) struct Loan {
    to: ServerId,
    attempt: u64,
    matches_up_to: Index,
    erased_up_to: Index,
}

impl<S: StateMachine> SharedState<S> {
    pub(super) fn on_copies_request(&mut self, from: &ServerId, request: CopiesRequest) {
        let CopiesRequest { attempt, range, epoch_ends } = request;
        if self.loans.values().any(|loan| loan.to == *from && loan.attempt == attempt) {
            return;
        }
        let loan = Loan {
            to: from.clone(),
            attempt,
            matches_up_to: epoch_ends.into_iter().map(|end| self.match_within_epoch(end)).max().unwrap_or(0),
            erased_up_to: self.disk.first_erasing_entry().map_or(self.last_applied(), |index| index - 1),
        };
        let first = *range.start();
        if first > self.stored_end().max(self.log.last().index) {
            return self.send_copies(loan, Findings { range, entries: Vec::new() });
        }
        if let Some(found) = self.copies_in_memory(&range) {
            return self.send_copies(loan, found);
        }
        // What the disk has beyond the committed entries may be about to be replaced.
        let last = if self.remainder.is_some() { self.stored_end() } else { self.last_applied() };
        let range = first..=last.min(*range.end()).min(first + FETCH_ENTRIES as Index - 1);
        let read = self.number_read();
        self.loans.insert(read, loan);
        self.outputs.push_back(Output::ExamineLog { read, range });
    }

    /// Two logs that have entries of one epoch are equal as far as both have them, because one coordinator has appended them all.
    fn match_within_epoch(&self, theirs: Position) -> Index {
        let in_remainder = self.remainder.iter().flat_map(|remainder| remainder.epoch_ends(0));
        let in_remainder = in_remainder.filter(|end| end.epoch == theirs.epoch).map(|end| end.index);
        in_remainder.chain(self.log.end_of_epoch(theirs.epoch)).max().unwrap_or(0).min(theirs.index)
    }

    /// The first entries of a range, if they are in memory. That copy outlasts damage to the disk.
    pub(super) fn copies_in_memory(&self, range: &RangeInclusive<Index>) -> Option<Findings<S::Entry>> {
        let count =
            usize::try_from(range.end() - range.start()).unwrap_or(usize::MAX).min(FETCH_ENTRIES - 1) + 1;
        let entries = self.log.slice(*range.start(), count, FETCH_BYTES)?;
        let range = *range.start()..=entries.last()?.header().index;
        let stored = |entry: Arc<S::Entry>| StoredEntry { entry, is_whole: true };
        Some(Findings { range, entries: entries.into_iter().map(stored).collect() })
    }

    pub(super) fn send_copies(&mut self, loan: Loan, found: Findings<S::Entry>) {
        let Loan { to, attempt, matches_up_to, erased_up_to } = loan;
        let found = self.without_lost_texts(found);
        self.send(&to.name, Message::Copies(Copies { attempt, matches_up_to, erased_up_to, found }));
    }
}
