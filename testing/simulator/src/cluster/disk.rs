//! A simulated disk. Queued writes become durable in order, and one sync covers all that are queued.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use papo_chat::ChunkId;
use papo_chat::repair::{Bookmark, Finding, Task};
use papo_chat::replica::{HardState, Snapshot, WriteId};
use papo_protocol::log::{ClusterId, DamageRecord, DiskWrite, Entry, ErasableData, Index, Payload, Vote};
use papo_protocol::voters::DiskId;

use super::time::Time;
use crate::checks::files::content;
use crate::checks::p3_convergence::at;
use crate::checks::p17_mended::BadCopies;
use crate::checks::p18_whole::RowState;

/// What survives a power failure.
#[derive(Clone, Debug)]
pub struct Content {
    /// The disk's identity.
    pub id: DiskId,
    /// The log.
    pub log: Vec<Arc<Entry>>,
    /// The last vote.
    pub vote: Vote,
    /// The last index that is known to be committed.
    pub committed: Index,
    /// The last snapshot.
    pub snapshot: Option<Snapshot>,
    /// Where the checks of files stand.
    pub(super) bookmark: Bookmark,
    /// The chunks whose last harm has left a file. Their entries lack the bytes too, since the store returns no wrong ones.
    pub(super) damaged: BTreeSet<Index>,
    /// The rows of the log that are not whole.
    pub(super) bad_rows: BTreeMap<Index, RowState>,
    /// Whether the next repair is reported as done, and not stored.
    pub(super) refuses_next_repair: bool,
    /// What its servidor remembers of damage.
    pub(super) record: DamageRecord,
    /// The cluster, which is known even if the first entry is damaged.
    pub(super) cluster: Option<ClusterId>,
    /// Where the slow check of the log stands.
    pub(super) scrubbed: Index,
}

/// What happens to a copy of a chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    /// It is gone.
    Removed,
    /// It has other bytes, which only reading it shows.
    Damaged,
}

impl Content {
    /// Returns the content of a new disk.
    pub fn empty(id: u64) -> Self {
        Self {
            id: DiskId(id),
            log: Vec::new(),
            vote: Vote::default(),
            committed: 0,
            snapshot: None,
            bookmark: Bookmark::default(),
            damaged: BTreeSet::new(),
            bad_rows: BTreeMap::new(),
            refuses_next_repair: false,
            record: DamageRecord::default(),
            cluster: None,
            scrubbed: 0,
        }
    }

    /// Returns what a starting process finds besides the log.
    pub fn hard_state(&self) -> HardState {
        HardState { disk: self.id, vote: self.vote.clone(), committed: self.committed }
    }

    /// Carries out a write. Returns the damaged entry that it has met, if any.
    fn take(&mut self, write: DiskWrite) -> Option<Index> {
        match write {
            DiskWrite::Append { after, entries, committed } => {
                let keep = usize::try_from(after).expect("logs are short");
                assert!(
                    keep <= self.log.len(),
                    "a write that leaves a gap: after {after} of {}",
                    self.log.len()
                );
                assert!(
                    after >= self.committed || self.record.owed.index >= self.committed,
                    "a write that drops what is committed, and is not owed: after {after}"
                );
                if let Some(Payload::Bootstrap(bootstrap)) = entries.first().map(|entry| &entry.payload) {
                    self.cluster = Some(bootstrap.cluster);
                }
                self.truncate(after);
                self.log.extend(entries);
                self.committed = self.committed.min(after).max(committed);
                assert!(self.committed <= self.log.len() as Index, "committed beyond the end of the log");
            }
            DiskWrite::Vote(vote) => {
                assert!(vote.epoch > self.vote.epoch, "there is one vote an epoch: {vote:?}");
                self.vote = vote;
            }
            DiskWrite::ReplaceDiskId(id) => self.id = id,
            DiskWrite::Erase(what) => return self.erase(what),
            DiskWrite::Repair(copies) => self.repair(copies),
            DiskWrite::NoteDamage(record) => self.record = record,
        }
        None
    }

    /// Takes the bytes of a chunk. Returns false if they were not there.
    pub(super) fn harm(&mut self, chunk: ChunkId, harm: Harm) -> bool {
        let Some(entry) = self.log.get_mut(at(chunk.entry)).filter(|entry| entry.bytes().is_some()) else {
            return false;
        };
        Arc::make_mut(entry).set_bytes(None);
        match harm {
            Harm::Removed => self.damaged.remove(&chunk.entry),
            Harm::Damaged => self.damaged.insert(chunk.entry),
        };
        true
    }

    /// Whether a text or a name can still be read.
    pub(super) fn has(&self, what: ErasableData) -> bool {
        self.read(what.index()).is_some_and(|entry| entry.holds(what))
    }

    /// Whether this entry is stored, with the bytes of its chunk unless a later entry or a fault may have taken them.
    pub fn holds(&self, entry: &Entry, bad: &BadCopies) -> bool {
        let needs_bytes =
            self.committed <= entry.index && !ChunkId::of(entry).is_some_and(|chunk| bad.has(chunk));
        let has_bytes = |stored: &Entry| match entry.chunk() {
            Some(chunk) if needs_bytes || stored.bytes().is_some() => {
                stored.bytes() == Some(&content(chunk.file, chunk.offset, chunk.len as usize))
            }
            _ => true,
        };
        let stored = self.log.get(at(entry.index));
        stored.is_some_and(|stored| stored.position() == entry.position() && has_bytes(stored))
    }
}

/// The state of a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    /// It accepts writes.
    Well,
    /// It refuses writes.
    Full,
    /// It does not respond.
    Stuck,
}

#[derive(Clone, Debug)]
/// A disk and its queue of writes.
pub struct Disk {
    /// The durable content.
    pub content: Content,
    queue: VecDeque<(WriteId, DiskWrite)>,
    syncing: Option<WriteId>,
    /// Its state.
    pub health: Health,
    /// The content that the database has without its WAL.
    pub(super) checkpoint: Option<Content>,
    /// The damaged entries that erasures have met, and that are not reported yet.
    pub(super) met_damage: Vec<Index>,
    /// Whether a bit has flipped so that the log cannot be opened. The next process refuses the disk.
    pub damaged: bool,
    /// Whether the next sync fails.
    pub fails: bool,
    /// How much longer each sync takes than on the other disks.
    pub slow: Time,
}

/// The number of unreported writes that a crash kept and lost.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Unsynced {
    pub(super) kept: usize,
    pub(super) lost: usize,
}

impl Disk {
    /// Returns a new, empty disk.
    pub fn empty(id: u64) -> Self {
        Self {
            content: Content::empty(id),
            queue: VecDeque::new(),
            syncing: None,
            health: Health::Well,
            checkpoint: None,
            met_damage: Vec::new(),
            damaged: false,
            fails: false,
            slow: 0,
        }
    }

    /// Queues a write.
    pub fn push(&mut self, id: WriteId, write: DiskWrite) {
        self.queue.push_back((id, write));
    }

    /// Starts a sync of everything that is queued, unless one is running or the disk is broken. Returns the last write that it
    /// covers.
    pub fn begin(&mut self) -> Option<WriteId> {
        if self.syncing.is_some() || self.health != Health::Well {
            return None;
        }
        self.syncing = self.queue.back().map(|(id, _)| *id);
        self.syncing
    }

    /// Ends a sync. Returns the last write that is now durable.
    pub fn finish(&mut self) -> Option<WriteId> {
        let up_to = self.syncing.take()?;
        if self.health != Health::Well {
            return None;
        }
        while self.queue.front().is_some_and(|(id, _)| *id <= up_to) {
            let (_, write) = self.queue.pop_front().expect("there is a front");
            self.met_damage.extend(self.content.take(write));
        }
        Some(up_to)
    }

    /// Simulates a power failure or a crash of the process. The first queued writes may have reached the disk without having been
    /// reported. They may also be in the system's cache, and then the next process syncs them before it reads them, as the
    /// servidor's store does.
    pub(super) fn crash(&mut self, rng: &mut fastrand::Rng) -> Unsynced {
        let queued = self.queue.len();
        let reached = if rng.bool() { 0 } else { rng.usize(..=self.queue.len()) };
        let reached = if self.health == Health::Well { reached } else { 0 };
        for (_, write) in self.queue.drain(..).take(reached).collect::<Vec<_>>() {
            self.content.take(write);
        }
        self.syncing = None;
        self.fails = false;
        self.met_damage.clear();
        Unsynced { kept: reached, lost: queued - reached }
    }

    /// Runs a task of the repairer on the chunk of an entry.
    pub(super) fn examine(&mut self, index: Index, task: &Task) -> Finding {
        if self.content.read(index).is_none() {
            return Finding::Unknown;
        }
        let entry = &mut self.content.log[at(index)];
        let Some(chunk) = entry.chunk().filter(|chunk| chunk.digest().is_some()) else {
            return Finding::Unknown;
        };
        match task {
            Task::Look if chunk.data.is_some() || self.content.damaged.contains(&index) => Finding::Present,
            Task::Look | Task::Read => chunk.data.clone().map_or(Finding::Bad, Finding::Good),
            Task::Store(bytes) if self.health == Health::Well && chunk.digest() == Some(&bytes.digest()) => {
                Arc::make_mut(entry).set_bytes(Some(bytes.clone()));
                Finding::Good(bytes.clone())
            }
            Task::Store(_) => Finding::Unknown,
        }
    }

    /// Whether any write is queued.
    pub(super) fn has_work(&self) -> bool {
        !self.queue.is_empty()
    }

    /// Returns the log up to `after` as it will be once all queued writes are durable.
    pub(super) fn expected(&self, after: Index) -> Vec<Arc<Entry>> {
        let mut content = self.content.clone();
        for (_, write) in &self.queue {
            content.take(write.clone());
        }
        content.log.truncate(usize::try_from(after).expect("logs are short"));
        content.log
    }

    /// Returns the number of entries that wait to become durable.
    pub fn backlog(&self) -> usize {
        let entries = |(_, write): &(WriteId, DiskWrite)| match write {
            DiskWrite::Append { entries, .. } => entries.len(),
            _ => 1,
        };
        self.queue.iter().map(entries).sum()
    }
}
