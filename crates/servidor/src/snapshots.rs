//! Decides when to take a snapshot, and holds it back until the disk has everything that it relies on.

use std::time::{Duration, Instant};

use papo_chat::replica::{Replica, Snapshot, WriteId};
use papo_protocol::log::Index;

use crate::indexing::Indexing;

/// The pause after a snapshot is at least this many times as long as taking it held up the servidor.
const PAUSE_FACTOR: u32 = 200;
/// And at least this long for each entry of `--snapshot-entries`. Under load, its syncs would slow down the log's.
const PAUSE_PER_ENTRY: Duration = Duration::from_millis(1);

/// A snapshot waits for `--snapshot-entries` more for each so many bytes of the last one. Replaying those takes less time than loading it.
const BYTES_PER_STEP: usize = 512 << 10;

#[derive(Debug)]
pub(crate) struct Snapshots {
    store: papo_store::Snapshots,
    /// How many entries make a new one worthwhile.
    entries: u32,
    /// The index and the size of the last one.
    last: Index,
    last_bytes: usize,
    /// The erasures since then. A start repeats them, so each counts like an entry.
    erasures: u64,
    not_before: Instant,
    /// The last write that was queued, and the last that is durable.
    queued: WriteId,
    durable: WriteId,
    /// A snapshot, and the write that it waits for.
    waiting: Option<(Snapshot, WriteId)>,
}

impl Snapshots {
    pub(crate) fn new(
        store: papo_store::Snapshots,
        entries: u32,
        (last, last_bytes): (Index, usize),
    ) -> Self {
        Self {
            store,
            entries,
            last,
            last_bytes,
            erasures: 0,
            not_before: Instant::now(),
            queued: 0,
            durable: 0,
            waiting: None,
        }
    }

    pub(crate) const fn wrote(&mut self, id: WriteId) {
        self.queued = id;
    }

    pub(crate) const fn erased(&mut self) {
        self.erasures += 1;
    }

    pub(crate) const fn stored(&mut self, id: WriteId) {
        self.durable = id;
    }

    /// Call it when all outputs of the replica are carried out.
    pub(crate) fn turn(&mut self, replica: &Replica, indexing: &mut Indexing) {
        let applied = replica.chat().last_applied();
        let entries = Index::from(self.entries) * (1 + self.last_bytes / BYTES_PER_STEP) as Index;
        if applied + self.erasures >= self.last + entries && self.waiting.is_none() {
            let began = Instant::now();
            if began >= self.not_before {
                self.waiting = replica.snapshot().map(|snapshot| (snapshot, self.queued));
                (self.last, self.erasures) = (applied, 0);
                self.last_bytes = self.waiting.as_ref().map_or(0, |(snapshot, _)| snapshot.state.len());
                self.not_before =
                    began + (began.elapsed() * PAUSE_FACTOR).max(PAUSE_PER_ENTRY * self.entries);
            }
        }
        if let Some((snapshot, _)) = self.waiting.take_if(|(_, write)| *write <= self.durable) {
            let sender = self.store.sender();
            // The views save what they were given before they answer.
            let save = move |saved: Result<(), _>| {
                if saved.is_ok() {
                    sender.save(snapshot);
                }
            };
            indexing.views().tables(|_| (), save);
        }
    }
}
