//! Batches applied records for the store's views.
//!
//! Under load, waking the views' thread for every few records would be most of the cost of indexing. So records gather here for
//! a moment. They are flushed before every read.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use papo_chat::ViewUpdate;
use papo_protocol::OLDEST_SERVED_VERSION;
use papo_protocol::log::Index;
use papo_store::Views;

/// How long a record may wait here while clients read. A read waits until the records before it are indexed, so they must be few.
const PATIENCE: Duration = Duration::from_millis(50);

/// How long it may wait once nobody has read for [`UNREAD_AFTER`]. Larger transactions cost less for each record.
const UNREAD_PATIENCE: Duration = Duration::from_millis(250);
const UNREAD_AFTER: Duration = Duration::from_secs(5);

/// This many records are flushed at once.
const MANY: usize = 2048;

/// With more records than this in their queue, the views are behind. That happens while a servidor catches up, because they take
/// records more slowly than the log.
const MAX_QUEUED: usize = 32_768;

/// An erasure counts as this many records, since every read looks at those that wait.
const ERASURE: usize = 4;

/// The views, and the records that they do not have yet.
#[derive(Debug)]
pub(crate) struct Indexing {
    views: Views,
    updates: Vec<ViewUpdate>,
    applied: Index,
    /// When to flush, if there is something to flush.
    due: Option<Instant>,
    read_at: Option<Instant>,
    erase_within: Duration,
    /// The records that the views have been given and have not indexed yet, without `uncounted`.
    queued: Arc<AtomicUsize>,
    /// Records are counted in steps, because the end of each step is the end of a transaction.
    uncounted: usize,
}

impl Indexing {
    pub(crate) fn new(views: Views, erase_within: Duration) -> Self {
        let (updates, queued) = Default::default();
        Self { views, updates, applied: 0, due: None, read_at: None, erase_within, queued, uncounted: 0 }
    }

    /// Adds the records of all accepted entries up to `applied`.
    pub(crate) fn add(&mut self, mut updates: Vec<ViewUpdate>, applied: Index) {
        self.updates.append(&mut updates);
        self.applied = applied;
        self.due.get_or_insert_with(|| due(Instant::now(), self.read_at));
        if self.updates.len() >= MANY {
            self.flush();
        }
    }

    /// [`Views::announce_erasure`], without a flush.
    pub(crate) fn announce_erasure(&self, text: Index, applied: Index) {
        self.views.announce_erasure(text, applied);
    }

    /// Flushes, and returns the views.
    pub(crate) fn views(&mut self) -> &Views {
        self.flush();
        &self.views
    }

    /// Like [`Indexing::views`], for a request that waits. More such reads are likely to follow.
    pub(crate) fn views_for_request(&mut self) -> &Views {
        self.read_at = Some(Instant::now());
        self.views()
    }

    /// Starts the search index once the chat is served: until then, the disk may return to a release that would not erase words from it.
    /// Returns how many entries it covers.
    pub(crate) fn keep_search_index(&mut self, cluster_version: u32) -> Index {
        if cluster_version >= OLDEST_SERVED_VERSION
            && let Err(error) = self.views.start_search_index(self.erase_within)
        {
            tracing::warn!(%error, "cannot start the search index");
        }
        self.views.search_indexed()
    }

    /// Flushes records that have waited long enough.
    pub(crate) fn turn(&mut self) {
        if self.due.is_some_and(|due| Instant::now() >= due) {
            self.flush();
        }
    }

    /// Returns when [`Indexing::turn`] must be called next, if ever.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        // Nothing wakes the servidor when the views have caught up.
        let check = self.is_behind().then(|| Instant::now() + PATIENCE);
        self.due.into_iter().chain(check).min()
    }

    /// Whether no more entries should be applied for now, because the queue of the views would fill the memory.
    pub(crate) fn is_behind(&self) -> bool {
        self.queued.load(Ordering::Relaxed) > MAX_QUEUED
    }

    fn flush(&mut self) {
        if self.due.take().is_none() {
            return;
        }
        self.uncounted += self.updates.iter().map(|update| 1 + ERASURE * update.erases.len()).sum::<usize>();
        self.views.index(std::mem::take(&mut self.updates), self.applied);
        if self.uncounted >= MAX_QUEUED / 4 {
            let (count, queued) = (std::mem::take(&mut self.uncounted), Arc::clone(&self.queued));
            queued.fetch_add(count, Ordering::Relaxed);
            self.views.tables(|_| (), move |_| _ = queued.fetch_sub(count, Ordering::Relaxed));
        }
    }
}

impl Drop for Indexing {
    fn drop(&mut self) {
        self.flush();
    }
}

/// Returns when to flush a record that arrives `now`.
fn due(now: Instant, read_at: Option<Instant>) -> Instant {
    let is_read = read_at.is_some_and(|at| now < at + UNREAD_AFTER);
    now + if is_read { PATIENCE } else { UNREAD_PATIENCE }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;

    use papo_store::Store;

    use super::*;

    #[test]
    fn views_are_behind_while_too_many_records_wait() {
        let folder = tempfile::tempdir().unwrap();
        let threads = Store::open(folder.path()).unwrap().start(drop).unwrap();
        let mut indexing = Indexing::new(threads.views, Duration::MAX);
        let (resume, resumed) = channel::<()>();
        indexing.views().tables(|_| (), move |_| _ = resumed.recv());
        indexing.add(vec![ViewUpdate::default(); MAX_QUEUED], 0);
        assert!(!indexing.is_behind());
        indexing.add(vec![ViewUpdate::default(); MAX_QUEUED / 4], 0);
        assert!(indexing.is_behind() && indexing.deadline().is_some());

        drop(resume);
        let (done, indexed) = channel();
        indexing.views().tables(|_| (), move |_| done.send(()).unwrap());
        indexed.recv().unwrap();
        assert!(!indexing.is_behind());
    }

    #[test]
    fn records_gather_longer_only_while_nobody_reads() {
        let read_at = Instant::now();
        let (soon, late) = (read_at + UNREAD_AFTER / 2, read_at + UNREAD_AFTER);
        assert_eq!(due(soon, None), soon + UNREAD_PATIENCE);
        assert_eq!(due(soon, Some(read_at)), soon + PATIENCE);
        assert_eq!(due(late, Some(read_at)), late + UNREAD_PATIENCE);
    }
}
