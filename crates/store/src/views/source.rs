//! What the views' thread shares with the threads that have connections of their own.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use papo_protocol::log::{ErasableData, Index};
use parking_lot::Mutex;

use super::identity::LogIdentity;
use crate::directory::DataDir;
use crate::error::{DiskErrorKind, ReadError};
use crate::event::{Reporter, StoreEvent};

/// What other connections need to know of what the views have saved.
#[derive(Debug, Default)]
pub(crate) struct SavedViews {
    pub(crate) applied: Index,
    pub(crate) log: LogIdentity,
    /// What the entries up to there erase, and the log may still hold.
    pub(super) erased: BTreeSet<ErasableData>,
}

/// Tells a `views.db` from those that it has replaced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Generation(u64);

#[derive(Debug, Default)]
struct Shared {
    saved: Arc<SavedViews>,
    generation: Generation,
    /// What some thread has found in the present file, until the views' thread takes it.
    damage: Option<String>,
    is_rebuilding: bool,
    /// The oldest first.
    early_erasures: VecDeque<EarlyErasure>,
}

/// A text that the log may erase before the views know why.
#[derive(Debug)]
struct EarlyErasure {
    text: Index,
    /// Views that are complete up to here know why.
    known_at: Index,
}

/// Opens readers. Clones share what the views' thread has saved.
#[derive(Clone, Debug)]
pub(crate) struct ViewsSource {
    pub(crate) dir: Arc<DataDir>,
    pub(super) reporter: Reporter,
    shared: Arc<Mutex<Shared>>,
}

impl ViewsSource {
    pub(super) fn new(dir: Arc<DataDir>, reporter: Reporter) -> Self {
        Self { dir, reporter, shared: Arc::default() }
    }

    pub(super) fn saved(&self) -> Arc<SavedViews> {
        Arc::clone(&self.shared.lock().saved)
    }

    /// Lets other connections read this far, which also ends a rebuild.
    pub(super) fn publish(&self, saved: SavedViews) {
        let mut shared = self.shared.lock();
        let known = shared.early_erasures.partition_point(|erasure| erasure.known_at <= saved.applied);
        shared.early_erasures.drain(..known);
        (shared.saved, shared.is_rebuilding) = (Arc::new(saved), false);
    }

    pub(super) fn announce_erasure(&self, text: Index, known_at: Index) {
        self.shared.lock().early_erasures.push_back(EarlyErasure { text, known_at });
    }

    /// Whether an entry after `applied` may have erased the text of one of these entries.
    pub(super) fn is_erased_after(&self, entries: &[Index], applied: Index) -> bool {
        if entries.is_empty() {
            return false;
        }
        let shared = self.shared.lock();
        let later = shared.early_erasures.iter().rev().take_while(|erasure| erasure.known_at > applied);
        let erased: BTreeSet<Index> = later.map(|erasure| erasure.text).collect();
        entries.iter().any(|index| erased.contains(index))
    }

    pub(super) fn generation(&self) -> Generation {
        self.shared.lock().generation
    }

    /// Calls `open` unless the views are being rebuilt, and holds a rebuild back meanwhile: SQLite finds a WAL by its name, and could
    /// otherwise mix the old file with the WAL of the new one.
    pub(super) fn while_whole<T>(&self, open: impl FnOnce() -> T) -> Option<(Generation, T)> {
        let shared = self.shared.lock();
        (!shared.is_rebuilding).then(|| (shared.generation, open()))
    }

    /// Returns the damage that was found, if any. All connections are then outdated, and none opens until [`ViewsSource::publish`].
    pub(super) fn begin_rebuild(&self) -> Option<String> {
        let mut shared = self.shared.lock();
        let damage = shared.damage.take()?;
        (shared.generation, shared.is_rebuilding) = (Generation(shared.generation.0 + 1), true);
        Some(damage)
    }

    /// Has damaged views rebuilt, and reports other errors to the store's owner. Returns the error for whoever waits for the read.
    pub(super) fn report(&self, generation: Generation, error: ReadError) -> ReadError {
        match error {
            ReadError::Corrupt { path, detail } if path == self.dir.views() => {
                self.note_damage(generation, detail);
                ReadError::Rebuilding
            }
            error => {
                self.reporter.fail_read(&error);
                error
            }
        }
    }

    /// A reporter for the thread that makes the checkpoints of the present file.
    pub(super) fn checkpoint_reporter(&self) -> Reporter {
        let (source, generation) = (self.clone(), self.generation());
        Reporter::new(move |event| match event {
            StoreEvent::Failed { error, kind: DiskErrorKind::Corrupt } => {
                source.note_damage(generation, error);
            }
            StoreEvent::Failed { error, kind } => source.reporter.fail_once(error, kind),
            event => source.reporter.tell(event),
        })
    }

    fn note_damage(&self, generation: Generation, detail: String) {
        let mut shared = self.shared.lock();
        if shared.generation == generation {
            shared.damage.get_or_insert(detail);
        }
    }
}
