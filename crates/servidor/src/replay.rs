//! Rebuilds the state in memory: from the snapshot if that is usable, and from the entries after it.

use std::sync::Arc;

use papo_chat::ViewUpdate;
use papo_chat::replica::Recovery;
use papo_protocol::log::{ErasableData, Index};
use papo_service::Failure;
use papo_store::{LogReader, ReadError, StoreThreads};

use crate::catch_up::Replay;

/// How many records and erasures are sent to the views before waiting for them. This bounds the memory that a long replay takes.
const INDEX_BATCH: usize = 4096;
/// How many erasures are repeated at once, for the same reason.
const ERASE_BATCH: usize = 32_768;
/// How many entries are read at once. The log cannot be erased while it is read.
const STEP: usize = 1024;

/// Starts from the snapshot, and returns its last entry; 0 if the whole log must be replayed. The views are complete up to `indexed`.
pub(crate) fn restore_snapshot(
    recovery: &mut Recovery,
    store: &StoreThreads,
    log: &LogReader,
    indexed: Index,
) -> Result<Index, Failure> {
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
            log.check_structure().map_err(Failure::disk)?;
            Ok(0)
        }
    }
}

/// Replays the entries after `after`. Repeats their erasures, which a crash may have interrupted, and indexes those after `indexed`.
pub(crate) fn replay(
    recovery: &mut Recovery,
    store: &StoreThreads,
    log: &LogReader,
    (after, indexed): (Index, Index),
    progress: &mut Replay,
) -> Result<(), Failure> {
    let (mut updates, mut erased): (Vec<ViewUpdate>, Vec<ErasableData>) = Default::default();
    let (mut last, mut applied, mut weight) = (after, after, 0);
    loop {
        let read = log.scan_some(last + 1, STEP, |entry| {
            progress.reached(entry.index);
            let Some(result) = recovery.replay(Arc::new(entry)) else { return };
            applied = result.index;
            erased.extend(result.erasures());
            if let Some(update) = result.view_update.filter(|_| applied > indexed) {
                weight += 1 + update.erases.len();
                updates.push(update);
            }
        });
        let is_done = read.as_ref().is_ok_and(|read| read.index < last + STEP as Index);
        last = read.map_err(Failure::disk)?.index;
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
    let whole = |index| Ok::<_, ReadError>(log.read(index, 1, 0)?.pop().expect("it was just replayed"));
    recovery.load_bytes(whole).map_err(Failure::disk)
}
