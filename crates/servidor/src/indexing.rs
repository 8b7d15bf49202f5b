//! Batches applied records for the store's views.
//!
//! Under load, waking the views' thread for every few records would be most of the cost of indexing. So records gather here for
//! a moment. They are flushed before every read.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use papo_core::chat::ViewUpdate;
use papo_core::chat::query::Query;
use papo_core::log::Index;
use papo_store::Views;

/// How long a record may wait here. Reads never wait for it.
const PATIENCE: Duration = Duration::from_millis(50);

/// This many records are flushed at once.
const MANY: usize = 2048;

/// With more erasures than this in their queue, the views are behind. That happens while a servidor catches up on the work of
/// retention, which they do more slowly than the log.
const MAX_ERASURES: usize = 8192;

/// The views, and the records that they do not have yet.
#[derive(Debug)]
pub(crate) struct Indexing {
    views: Views,
    updates: Vec<ViewUpdate>,
    applied: Index,
    since: Option<Instant>,
    erase_within: Duration,
    /// The erasures that the views have been given and have not indexed yet.
    erasures: Arc<AtomicUsize>,
}

impl Indexing {
    pub(crate) fn new(views: Views, erase_within: Duration) -> Self {
        Self { views, updates: Vec::new(), applied: 0, since: None, erase_within, erasures: Arc::default() }
    }

    /// Adds the records of all accepted entries up to `applied`.
    pub(crate) fn add(&mut self, mut updates: Vec<ViewUpdate>, applied: Index) {
        self.updates.append(&mut updates);
        self.applied = applied;
        self.since.get_or_insert_with(Instant::now);
        if self.updates.len() >= MANY {
            self.flush();
        }
    }

    /// Flushes, and returns the views.
    pub(crate) fn views(&mut self) -> &Views {
        self.flush();
        &self.views
    }

    /// Starts the search index once the cluster offers search: an earlier release would not erase words from it. Returns how many
    /// entries it covers.
    pub(crate) fn keep_search_index(&mut self, cluster_version: u32) -> Index {
        if Query::introduced_in("search") <= Some(cluster_version)
            && let Err(error) = self.views.start_search_index(self.erase_within)
        {
            tracing::warn!(%error, "cannot start the search index");
        }
        self.views.search_indexed()
    }

    /// Flushes records that have waited long enough.
    pub(crate) fn turn(&mut self) {
        if self.since.is_some_and(|since| since.elapsed() >= PATIENCE) {
            self.flush();
        }
    }

    /// Returns when [`Indexing::turn`] must be called next, if ever.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.since.or_else(|| self.is_behind().then(Instant::now)).map(|since| since + PATIENCE)
    }

    /// Whether no more entries should be applied for now, because the queue of the views would fill the memory.
    pub(crate) fn is_behind(&self) -> bool {
        self.erasures.load(Ordering::Relaxed) > MAX_ERASURES
    }

    fn flush(&mut self) {
        if self.since.take().is_none() {
            return;
        }
        let count: usize = self.updates.iter().map(|update| update.erases.len()).sum();
        self.views.index(std::mem::take(&mut self.updates), self.applied);
        if count > 0 {
            let erasures = Arc::clone(&self.erasures);
            erasures.fetch_add(count, Ordering::Relaxed);
            self.views.tables(|_| (), move |_| _ = erasures.fetch_sub(count, Ordering::Relaxed));
        }
    }
}

impl Drop for Indexing {
    fn drop(&mut self) {
        self.flush();
    }
}
