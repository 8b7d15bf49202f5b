//! Rebuilds the state in memory: from the snapshot if that is usable, and from the entries after it.

use papo_chat::ViewUpdate;
use papo_chat::replica::Recovery;
use papo_protocol::log::{ErasableData, Index, Position};
use papo_service::Failure;
use papo_store::{LogReader, ReadError, StoreThreads};

use crate::catch_up::Replay;

/// How many records and erasures are sent to the views before waiting for them. This bounds the memory that a long replay takes.
const INDEX_BATCH: usize = 4096;
/// How many erasures are repeated at once, for the same reason.
const ERASE_BATCH: usize = 32_768;
/// How many entries are read at once. The log cannot be erased while it is read.
const STEP: Index = 1024;
const STEP_BYTES: usize = 1 << 20;

/// Starts from the snapshot, and returns its last entry; 0 if the whole log must be replayed. The views are complete up to `indexed`.
/// An error is damage to the file, which the store has not looked for because there was a snapshot.
pub(crate) fn restore_snapshot(
    recovery: &mut Recovery,
    store: &StoreThreads,
    log: &LogReader,
    indexed: Index,
) -> Result<Index, ReadError> {
    let folder = store.snapshot_folder();
    if !folder.has_state() {
        return Ok(0);
    }
    match recovery.restore(&folder.state().unwrap_or_default(), indexed, &folder.source(log)) {
        Ok(index) => {
            tracing::info!(index, "starting from the snapshot");
            Ok(index)
        }
        Err(reason) => {
            tracing::warn!(%reason, "the snapshot is not used: replaying the whole log");
            folder.discard();
            log.check_structure().map(|()| 0)
        }
    }
}

/// Replays the entries after `after`, as far as none is damaged. Repeats their erasures, which a crash may have interrupted, and indexes
/// those after `indexed`.
pub(crate) fn replay(
    recovery: &mut Recovery,
    store: &StoreThreads,
    log: &LogReader,
    (after, indexed, end): (Index, Index, Position),
    progress: &mut Replay,
) -> Result<(), Failure> {
    let (mut updates, mut erased): (Vec<ViewUpdate>, Vec<ErasableData>) = Default::default();
    let (mut last, mut applied, mut weight) = (after, after, 0);
    loop {
        let found = log.examine(last + 1..=end.index.min(last + STEP), STEP_BYTES).map_err(Failure::disk)?;
        for stored in found.entries.into_iter().filter(|stored| stored.is_whole) {
            progress.reached(stored.index());
            let Some(result) = recovery.replay(stored.entry) else { continue };
            applied = result.index;
            erased.extend(result.erasures());
            if let Some(update) = result.view_update.filter(|_| applied > indexed) {
                weight += 1 + update.erases.len();
                updates.push(update);
            }
        }
        last = *found.range.end();
        let is_done = last == end.index;
        if is_done || erased.len() >= ERASE_BATCH {
            store.secure_log(&std::mem::take(&mut erased)).map_err(Failure::disk)?;
        }
        if is_done || weight >= INDEX_BATCH {
            store.views.index(std::mem::take(&mut updates), applied);
            weight = 0;
            if is_done {
                break;
            }
            store.views.settle();
        }
    }
    recovery.end_at(end);
    let whole = |index| match log.read(index, 1, 0) {
        Err(ReadError::DamagedEntry { .. }) => Ok(None),
        read => read.map(|mut entries| entries.pop()),
    };
    recovery.load_bytes(whole).map_err(Failure::disk)
}
