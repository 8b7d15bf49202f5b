//! Writes entries into a new data directory, with the views and a snapshot, so that its servidor serves at once.
//!
//! Three threads work on three batches: this one applies, the store's writer stores the batch before, and its views index the
//! one before that.

use std::fmt::Display;
use std::mem::take;
use std::sync::{Arc, mpsc};

use papo_chat::replica::{HardState, Recovery, Settings};
use papo_chat::{ChatState, ViewUpdate};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{DiskWrite, Entry, ErasableData, Index, Text, Vote};
use papo_store::{LogReader, Store, StoreEvent, StoreThreads};

use super::{Sink, Target};
use crate::{Error, PARALLEL};

/// About how much memory a batch takes.
const BATCH_BYTES: usize = 8 << 20;
const ENTRY_BYTES: usize = 1024;

pub(super) struct Disk {
    recovery: Recovery,
    /// Closed before the store, whose writer must be the last.
    log: LogReader,
    store: StoreThreads,
    events: mpsc::Receiver<StoreEvent>,
    submitted: u64,
    durable: u64,
    batch: Batch,
    /// What the views get once the submitted entries are durable, and the last of these.
    unindexed: (Vec<ViewUpdate>, Index),
}

#[derive(Default)]
struct Batch {
    entries: Vec<Arc<Entry>>,
    erasures: Vec<ErasableData>,
    updates: Vec<ViewUpdate>,
    bytes: usize,
}

pub(super) fn failed(error: impl Display) -> Error {
    Error::Target(error.to_string())
}

impl Disk {
    pub(super) fn create(target: &Target<'_>) -> Result<Self, Error> {
        let (sender, events) = mpsc::channel();
        let store = Store::open(target.dir).map_err(failed)?;
        if !store.is_new() {
            return Err(failed("its directory has a log already"));
        }
        let log = store.reader().map_err(failed)?;
        let store = store.start(move |event| drop(sender.send(event))).map_err(failed)?;
        let me = &target.voters[0].id;
        // This replica only takes the snapshot.
        let (founders, session_key, seed, timing, limits) = Default::default();
        let settings = Settings { name: me.name.clone(), founders, session_key, seed, timing, limits };
        let recovery = Recovery::new(
            settings,
            HardState { disk: me.disk, vote: Vote::default(), committed: Index::MAX },
        );
        let (batch, unindexed) = Default::default();
        let mut disk = Self { recovery, log, store, events, submitted: 0, durable: 0, batch, unindexed };
        disk.submit(DiskWrite::ReplaceDiskId(me.disk));
        Ok(disk)
    }

    pub(super) fn submit(&mut self, write: DiskWrite) {
        self.submitted += 1;
        self.store.writer.submit(self.submitted, write);
    }

    /// Reads an entry that was appended before the last [`Disk::flush`].
    pub(super) fn entry(&self, index: Index) -> Result<Entry, Error> {
        Ok(self.log.read(index, 1, 0).map_err(failed)?.pop().expect("it is durable"))
    }

    /// Waits until the log has everything.
    pub(super) fn flush(&mut self) -> Result<(), Error> {
        self.pass_on()?;
        self.pass_on()
    }

    fn pass_on(&mut self) -> Result<(), Error> {
        self.store.views.settle();
        while let Some(event) =
            if self.durable < self.submitted { self.events.recv().ok() } else { self.events.try_recv().ok() }
        {
            match event {
                StoreEvent::Durable { up_to, .. } => self.durable = up_to,
                StoreEvent::Stalled { error }
                | StoreEvent::FolderGone { error }
                | StoreEvent::Damaged { error, .. }
                | StoreEvent::Failed { error, .. } => {
                    return Err(failed(error));
                }
                StoreEvent::Recovered | StoreEvent::FolderBack => {}
            }
        }
        let (Batch { entries, erasures, updates, .. }, committed) =
            (take(&mut self.batch), self.chat().last_applied());
        let (stored, after) = std::mem::replace(&mut self.unindexed, (updates, committed));
        self.store.views.index(stored, after);
        if !entries.is_empty() {
            self.submit(DiskWrite::Append { after, entries, committed });
        }
        erasures.into_iter().for_each(|what| self.submit(DiskWrite::Erase(what)));
        Ok(())
    }

    pub(super) fn close(mut self) -> Result<(), Error> {
        self.flush()?;
        // Once more, to wait for the views.
        self.pass_on()?;
        let now = Now { instant: Instant::ZERO, wall: self.chat().time() };
        let snapshot = self.recovery.finish(now).snapshot().expect("entries were applied");
        self.store.snapshots.sender().save(snapshot);
        Ok(())
    }
}

impl Sink for Disk {
    const READS_ALL_CHUNKS: bool = false;

    fn append(&mut self, entry: Entry) -> Result<Vec<ErasableData>, Error> {
        let entry = Arc::new(entry);
        let result = self.recovery.replay(Arc::clone(&entry)).expect("all entries are committed");
        let erasures: Vec<_> = result.erasures().collect();
        let text = entry.payload.operation().and_then(|operation| operation.text()).map_or(0, Text::len);
        self.batch.bytes += ENTRY_BYTES * (1 + erasures.len()) + text + entry.bytes().map_or(0, <[u8]>::len);
        self.batch.entries.push(entry);
        self.batch.erasures.extend(&erasures);
        self.batch.updates.extend(result.view_update);
        if self.batch.bytes >= BATCH_BYTES {
            self.pass_on()?;
        }
        Ok(erasures)
    }

    fn store_chunks(&mut self) -> Result<(), Error> {
        let chunks = self.batch.entries.iter().filter_map(|entry| entry.bytes()).count();
        if chunks >= PARALLEL { self.pass_on() } else { Ok(()) }
    }

    fn chat(&self) -> &ChatState {
        self.recovery.chat()
    }
}
