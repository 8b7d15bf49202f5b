//! Starting with a log that has holes: entries that the disk once stored, and cannot read.
//!
//! **A damaged entry is not an absent one** (Alagappan and others 2018). It may have been acknowledged, and committed only thanks to
//! that. So the log in memory ends before the first hole, but the servidor goes on claiming the end that it had. It takes no part
//! until [repairs](super::repairing) let it read its own log to that end.
//!
//! An end that was never committed may exist nowhere else. So if repairs fail, and nothing committed can be read beyond the hole, the
//! servidor may follow a coordinator, whose entries replace the rest. It then *owes* its former end, as does a disk whose end is
//! unreadable: until its log is as up to date again, it votes only for candidates whose own log is, and so not for itself. That is
//! Raft's rule, so whoever wins has all that was committed thanks to this servidor.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use super::{FETCH_ENTRIES, Message, Output, SharedState};
use crate::StateMachine;
use crate::clock::Instant;
use crate::log::{Epoch, Index, LogEntry, Position};
use crate::repair::Condition;
use crate::voters::VoterSet;

/// What is known of the stored log from its first hole on.
#[derive(Debug)]
pub(super) struct Remainder<E> {
    pub(super) end: Position,
    /// The log is committed at least up to here.
    pub(super) committed: Index,
    /// The entries that can be read, and concern the cluster itself.
    pub(super) controls: Vec<Arc<E>>,
    /// The first and the last entry of each epoch that the log is known to have.
    epochs: BTreeMap<Epoch, RangeInclusive<Index>>,
    /// The last committed entry that can be read. It may be the only good copy.
    last_committed_copy: Index,
    /// The number of the read that continues the log in memory.
    read: Option<u64>,
    next_read: Instant,
}

impl<E> Remainder<E> {
    /// The remainder of a log that can be read up to `last`.
    pub(super) fn after(last: Position, committed: Index) -> Self {
        let epochs = BTreeMap::from([(last.epoch, last.index..=last.index)]);
        let (last_committed_copy, read, next_read) = (0, None, Instant::ZERO);
        Self { end: last, committed, controls: Vec::new(), epochs, last_committed_copy, read, next_read }
    }

    /// Notes that the log has this position, whether or not its entry can be read.
    pub(super) fn note_position(&mut self, Position { epoch, index }: Position) {
        let known = self.epochs.entry(epoch).or_insert(index..=index);
        *known = index.min(*known.start())..=index.max(*known.end());
        self.end = self.end.max(Position { epoch, index });
    }

    /// Notes that the entry at this position can be read.
    pub(super) fn note_copy(&mut self, position: Position) {
        self.note_position(position);
        if position.index <= self.committed {
            self.last_committed_copy = self.last_committed_copy.max(position.index);
        }
    }

    /// The last known position of each epoch that reaches `from`.
    pub(super) fn epoch_ends(&self, from: Index) -> impl Iterator<Item = Position> {
        let ends = self.epochs.iter().map(|(epoch, known)| Position { epoch: *epoch, index: *known.end() });
        ends.filter(move |end| end.index >= from)
    }

    /// Whether an entry at this position would fit between the known ones.
    pub(super) fn may_hold(&self, Position { epoch, index }: Position) -> bool {
        let before = self.epochs.range(..epoch).next_back();
        let after = self.epochs.range(epoch + 1..).next();
        before.is_none_or(|(_, known)| *known.end() < index)
            && after.is_none_or(|(_, known)| *known.start() > index)
            && (Position { epoch, index }) <= self.end
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Where the log once ended, while it is less up to date than that.
    pub(super) fn former_end(&self) -> Option<Position> {
        let stored = self.remainder.as_ref().map(|remainder| remainder.end).unwrap_or_default();
        Some(stored.max(self.damage.owed)).filter(|end| *end > self.log.last())
    }

    /// The end of the log, as the others are told it.
    pub(super) fn claimed_end(&self) -> Position {
        self.former_end().unwrap_or(self.log.last())
    }

    /// Whether the others remember more of this disk than it knows itself. Then it was put back from a copy.
    pub(super) fn has_forgotten(&self, known_durable: Index) -> bool {
        known_durable > self.claimed_end().index.max(self.stored_end()).max(self.log.last().index)
    }

    /// The last index on the disk, whether or not its entry can be read.
    pub(super) fn stored_end(&self) -> Index {
        self.remainder.as_ref().map_or_else(|| self.durable_index(), |remainder| remainder.end.index)
    }

    /// The voters at the end of the stored log, as far as it can be read.
    pub(super) fn latest_voters(&self) -> VoterSet {
        let mut history = self.voter_history.clone();
        let later = self.remainder.iter().flat_map(|remainder| &remainder.controls);
        later
            .filter(|entry| entry.header().index > self.log.last().index)
            .for_each(|entry| history.append(&**entry));
        history.current().clone()
    }

    /// Whether the end that this servidor owes keeps it from campaigning. It does not if a majority of the others has no more than this
    /// servidor still has: their votes alone then show that the end was never committed.
    pub(super) fn owes_too_much_to_campaign(&self) -> bool {
        let has_no_more = |id: &_| {
            let hello = self.peers.get(id).and_then(|peer| peer.hello.as_ref());
            hello.is_some_and(|hello| hello.last <= self.log.last())
        };
        self.former_end().is_some() && (self.remainder.is_some() || !self.voter_set().majority(has_no_more))
    }

    /// Whether a message must be ignored, because the answer or its effect would depend on entries that cannot be read.
    pub(super) fn is_too_damaged_for(&self, message: &Message<S::Entry, S::Write>) -> bool {
        let Some(former_end) = self.former_end() else { return false };
        match message {
            Message::Hello(_) | Message::CopiesRequest(_) | Message::Copies(_) => false,
            Message::ExtentRequest { .. } => true,
            Message::RequestVote { last, .. } if *last < former_end => true,
            _ => !self.may_replace_remainder(),
        }
    }

    fn may_replace_remainder(&self) -> bool {
        let last = self.log.last().index;
        self.remainder.as_ref().is_none_or(|remainder| {
            remainder.last_committed_copy <= last
                && self.repairs.condition(last + 1) > Some(Condition::Mending)
        })
    }

    /// Gives the remainder up, because a coordinator's entries replace all that follows `after`.
    pub(super) fn owe_remainder(&mut self, now: Instant, after: Index) {
        let Some(remainder) = self.remainder.take() else { return };
        self.damage.owed = self.damage.owed.max(remainder.end);
        self.repairs.abandon_from(after + 1);
        self.loans.clear();
        self.persist_damage(now);
    }

    /// Reads more of the remainder, and forgets what is no longer owed.
    pub(super) fn restore_log(&mut self, now: Instant) {
        if self.damage.owed != Position::default() && self.log.last() >= self.damage.owed {
            self.damage.owed = Position::default();
            self.persist_damage(now);
        }
        if self.next_remainder_read().is_some_and(|due| now >= due) {
            let read = self.number_read();
            self.remainder.as_mut().expect("a read of it is due").read = Some(read);
            let from = self.log.last().index + 1;
            self.outputs.push_back(Output::ReadLog { read, from, count: FETCH_ENTRIES });
        }
    }

    pub(super) fn next_remainder_read(&self) -> Option<Instant> {
        let remainder = self.remainder.as_ref().filter(|remainder| remainder.read.is_none())?;
        let next = self.log.last().index + 1;
        let is_readable = self.repairs.condition(next).is_none() || self.has_lost_text_on_disk(next);
        (is_readable && !self.disk.is_crowded()).then_some(remainder.next_read)
    }

    /// Continues the log in memory, if this is the read of the remainder. Returns whether it is.
    pub(super) fn take_remainder(&mut self, now: Instant, read: u64, entries: &[Arc<S::Entry>]) -> bool {
        let Some(remainder) = self.remainder.as_mut().filter(|it| it.read == Some(read)) else {
            return false;
        };
        remainder.read = None;
        if entries.is_empty() {
            remainder.next_read = now + self.settings.timing.retry;
        }
        for entry in entries {
            self.log.append(Arc::clone(entry));
            self.voter_history.append(&**entry);
        }
        let last = self.log.last().index;
        self.disk.note_stored(last);
        self.rank = self.voter_history.current().rank_of(&self.me.name).unwrap_or(self.rank);
        self.commit = self.commit.max(remainder.committed.min(last));
        // As after any start, these count as published.
        self.publishing.published_elsewhere(remainder.committed.min(last));
        if last >= remainder.end.index {
            self.remainder = None;
        }
        if !entries.is_empty() {
            self.repairs.hurry_run(now, last + 1);
        }
        true
    }
}
