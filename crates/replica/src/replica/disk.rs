//! The disk as a replica sees it: a queue of writes, which become durable in order.

use std::collections::VecDeque;
use std::time::Duration;

use crate::clock::Instant;
use crate::log::{DiskWrite, Epoch, Index, LogEntry};
use crate::replica::WriteId;
use crate::voters::ServerName;

/// How many writes may wait for the disk. Only erasures become so many: one entry can ask for hundreds.
const MAX_QUEUED: usize = 8192;

/// A vote that becomes effective once it is durable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PendingVote {
    pub(super) epoch: Epoch,
    pub(super) to: ServerName,
}

#[derive(Debug)]
struct Queued {
    id: WriteId,
    since: Instant,
    kind: Kind,
}

#[derive(Debug)]
enum Kind {
    /// Cuts the log off after `after`, then extends it to `last`.
    Append {
        after: Index,
        last: Index,
    },
    Vote(PendingVote),
    /// An erasure, and the entry that asks for it.
    Erase(Index),
    Other,
}

/// The writes that were given to the disk and are not known to be durable yet.
#[derive(Debug)]
pub(super) struct DiskQueue {
    queue: VecDeque<Queued>,
    next: WriteId,
    durable: Index,
    is_full: bool,
}

impl DiskQueue {
    pub(super) fn new(durable: Index) -> Self {
        Self { queue: VecDeque::new(), next: 1, durable, is_full: false }
    }

    /// The index up to which the log in memory is on the disk.
    pub(super) fn durable(&self) -> Index {
        self.durable
    }

    pub(super) fn is_full(&self) -> bool {
        self.is_full
    }

    pub(super) fn set_full(&mut self, is_full: bool) {
        self.is_full = is_full;
    }

    /// Notes that the log in memory was continued from the disk, up to `last`.
    pub(super) fn note_stored(&mut self, last: Index) {
        self.durable = last;
    }

    /// The first applied entry whose erasures are not durable yet.
    pub(super) fn first_erasing_entry(&self) -> Option<Index> {
        self.queue
            .iter()
            .find_map(|queued| if let Kind::Erase(index) = queued.kind { Some(index) } else { None })
    }

    /// Queues a write and returns its number. `applied` is the last applied entry.
    pub(super) fn push(&mut self, now: Instant, write: &DiskWrite<impl LogEntry>, applied: Index) -> WriteId {
        let kind = match write {
            DiskWrite::Append { after, entries, .. } => {
                self.durable = self.durable.min(*after);
                Kind::Append { after: *after, last: after + entries.len() as Index }
            }
            DiskWrite::Vote(vote) => {
                Kind::Vote(PendingVote { epoch: vote.epoch, to: vote.candidate.clone() })
            }
            DiskWrite::Erase(_) => Kind::Erase(applied),
            DiskWrite::ReplaceDiskId(_) | DiskWrite::Repair(_) | DiskWrite::NoteDamage(_) => Kind::Other,
        };
        let id = self.next;
        self.next += 1;
        self.queue.push_back(Queued { id, since: now, kind });
        id
    }

    /// Records that all writes up to `id` are durable, and returns the votes among them.
    pub(super) fn completed(&mut self, id: WriteId) -> Vec<PendingVote> {
        let mut votes = Vec::new();
        while self.queue.front().is_some_and(|queued| queued.id <= id) {
            match self.queue.pop_front().expect("there is a front").kind {
                Kind::Append { last, .. } => self.durable = last,
                Kind::Vote(vote) => votes.push(vote),
                Kind::Erase(_) | Kind::Other => {}
            }
        }
        // Entries that a queued write will cut off are durable, but no longer part of the log.
        for queued in &self.queue {
            if let Kind::Append { after, .. } = queued.kind {
                self.durable = self.durable.min(after);
            }
        }
        votes
    }

    /// Whether the disk is full, or the oldest write has taken longer than `timeout`.
    pub(super) fn is_unavailable(&self, now: Instant, timeout: Duration) -> bool {
        self.is_full || self.queue.front().is_some_and(|queued| now.duration_since(queued.since) > timeout)
    }

    /// Whether so many writes wait that no more entries are applied or taken, because memory is limited.
    pub(super) fn is_crowded(&self) -> bool {
        self.queue.len() >= MAX_QUEUED
    }

    /// Whether every write is durable.
    pub(super) fn idle(&self) -> bool {
        self.queue.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::{Lamport, WallTime};
    use crate::key_value::Entry;
    use crate::log::{Control, Header};
    use std::sync::Arc;

    fn append(after: Index, count: Index) -> DiskWrite<Entry> {
        let entry = |index| {
            let header = Header { index, epoch: 1, lamport: Lamport::default(), time: WallTime::UNIX_EPOCH };
            Arc::new(Entry::from_control(header, Control::Noop))
        };
        DiskWrite::Append { after, entries: (after + 1..=after + count).map(entry).collect(), committed: 0 }
    }

    #[test]
    fn what_a_queued_write_cuts_off_is_not_durable() {
        let mut disk = DiskQueue::new(0);
        let first = disk.push(Instant::ZERO, &append(0, 10), 0);
        let second = disk.push(Instant::ZERO, &append(4, 1), 0);
        disk.completed(first);
        assert_eq!(disk.durable(), 4, "entries 5 to 10 are on the disk, but not in the log");
        disk.completed(second);
        assert_eq!(disk.durable(), 5);
    }

    #[test]
    fn a_vote_is_reported_with_what_was_queued_before_it() {
        let mut disk = DiskQueue::new(0);
        disk.push(Instant::ZERO, &append(0, 3), 0);
        let vote = crate::log::Vote { epoch: 7, candidate: "b".to_owned() };
        let id = disk.push(Instant::ZERO, &DiskWrite::<Entry>::Vote(vote), 0);
        assert_eq!(disk.completed(id), [PendingVote { epoch: 7, to: "b".to_owned() }]);
        assert_eq!(disk.durable(), 3);
    }

    #[test]
    fn a_disk_is_unavailable_while_its_oldest_write_takes_too_long() {
        let mut disk = DiskQueue::new(0);
        disk.push(Instant::ZERO, &append(0, 1), 0);
        let later = Instant::ZERO + Duration::from_secs(2);
        assert!(disk.is_unavailable(later, Duration::from_secs(1)));
        disk.completed(1);
        assert!(!disk.is_unavailable(later, Duration::from_secs(1)));
    }
}
