//! `views.db`: indices of the chat, in the orders in which people read it.
//!
//! The log holds everything in one order. A page of one channel's history needs the entries of that channel only. So these tables hold the
//! indices of the messages of each timeline. The messages themselves stay in the log. The core decides what the rows
//! mean ([`papo_chat::views`]).
//!
//! The views are a separate database, for three reasons:
//!
//! * An acknowledgement does not wait for them.
//! * They need no fsync, because what a power cut takes is indexed again from the log.
//! * They may be deleted at any time. A start does so if they are damaged or belong to another log ([`identity`]), and the caller then
//!   indexes everything again.
//!
//! One thread carries out all requests in order, so a read sees every operation submitted before it. Each page has a checksum
//! ([`pages`]), so damage changes no answer: the read fails, and the thread [rebuilds](rebuild) the views. A damaged entry of the log fails
//! only the reads that need it.
//!
//! Not done: a page that the disk replaces by an earlier version of itself is not noticed.

mod file;
mod identity;
mod index;
mod open;
mod pages;
mod query;
mod read;
mod reader;
mod rebuild;
mod scratch;
mod source;
mod thread;
pub(crate) mod vfs;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Sender, sync_channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use papo_chat::ViewUpdate;
use papo_chat::search::SearchIndex;
use papo_chat::views::Tables;
use papo_protocol::log::Index;

use crate::error::ReadError;
use crate::search::{Catalog, OneSearch, SearchJob, SearchThreads};
use thread::{Job, contain_read};

pub(crate) use identity::LogIdentity;
pub(crate) use open::{OpenedViews, open};
pub use query::{PageQuery, Records, RecordsQuery, Since, SinceQuery, TimelinePage};
pub(crate) use reader::ViewsReader;
pub use scratch::ScratchLog;
pub(crate) use source::{SavedViews, ViewsSource};
pub(crate) use thread::ViewsThread;

/// Sends requests to the thread that owns the views. No method blocks, except [`Views::settle`].
///
/// A reply is called exactly once, on that thread: it must pass the answer on and return at once. Dropping this answers the pending
/// requests, and ends the thread.
#[derive(Debug)]
pub struct Views {
    queue: Option<Sender<Job>>,
    thread: Option<JoinHandle<()>>,
    source: ViewsSource,
    catalog: Arc<Catalog>,
    search: Option<SearchThreads>,
}

impl Views {
    pub(crate) fn start(thread: ViewsThread) -> std::io::Result<Self> {
        let (queue, jobs) = std::sync::mpsc::channel();
        let source = thread.source.clone();
        let catalog = Arc::new(Catalog::new(source.dir.search()));
        let thread =
            std::thread::Builder::new().name("store-views".to_owned()).spawn(move || thread.run(&jobs))?;
        Ok(Self { queue: Some(queue), thread: Some(thread), source, catalog, search: None })
    }

    /// Indexes accepted operations. `updates` are all of them after the previous `applied` up to this one, in order. The log must be
    /// durable up to there. Operations that are already indexed are skipped, so that a replay may begin anywhere.
    ///
    /// Reads no longer return the data that these updates erase, even if it is still on the disk.
    pub fn index(&self, updates: Vec<ViewUpdate>, applied: Index) {
        self.send(Job::Index { updates, applied });
    }

    /// Must be called before the log is told to erase the `text` of an entry, because of an entry up to `applied`.
    ///
    /// The log does not wait for the reads that are queued here. To one of those, an edited message would look as if it had lost its
    /// text, so it fails with [`ReadError::Overtaken`] instead.
    pub fn announce_erasure(&self, text: Index, applied: Index) {
        self.source.announce_erasure(text, applied);
    }

    /// Reads a page of one timeline.
    pub fn page(
        &self,
        query: PageQuery,
        reply: impl FnOnce(Result<TimelinePage, ReadError>) + Send + 'static,
    ) {
        self.send(Job::Page(query, Box::new(reply)));
    }

    /// Reads what was said in several timelines after an index.
    pub fn since(&self, query: SinceQuery, reply: impl FnOnce(Result<Since, ReadError>) + Send + 'static) {
        self.send(Job::Since(query, Box::new(reply)));
    }

    /// Reads all accepted operations, in the order of the log.
    pub fn records(
        &self,
        query: RecordsQuery,
        reply: impl FnOnce(Result<Records, ReadError>) + Send + 'static,
    ) {
        self.send(Job::Records(query, Box::new(reply)));
    }

    /// Reads whatever `read` needs of the tables.
    pub fn tables<T>(
        &self,
        read: impl FnOnce(&dyn Tables) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        self.send(Job::Tables(Box::new(move |thread| {
            reply(thread.and_then(|thread| thread.answer(|reading| reading.tables(read))));
        })));
    }

    /// Keeps a search index from now on. Erased words leave its files within `erase_within`. The log must have carried out the erasures
    /// of all entries that an earlier process indexed. Further calls do nothing.
    ///
    /// # Errors
    /// If a thread cannot be started.
    pub fn start_search_index(&mut self, erase_within: Duration) -> std::io::Result<()> {
        if self.search.is_none() {
            self.search = Some(SearchThreads::start(&self.source, &self.catalog, erase_within)?);
        }
        Ok(())
    }

    /// Builds the search index again. That is necessary if a text has appeared or vanished without an entry that says so.
    pub fn rebuild_search_index(&self) {
        self.catalog.is_outdated.store(true, Ordering::Relaxed);
    }

    /// How many entries the search index covers. Once only the last few hundred are missing, they count too.
    pub fn search_indexed(&self) -> Index {
        self.catalog.indexed.load(Ordering::Relaxed)
    }

    /// Like [`Views::tables`], with the search index. Usually another thread reads and replies.
    pub fn search<T>(
        &self,
        read: impl FnOnce(&dyn Tables, &dyn SearchIndex) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        let catalog = Arc::clone(&self.catalog);
        let read = move |tables: &dyn Tables| {
            read(tables, &OneSearch { catalog: &catalog, began: Instant::now(), applied: tables.applied() })
        };
        let searches = self.search.as_ref().and_then(SearchThreads::queue);
        self.send(Job::Tables(Box::new(move |thread| {
            let thread = match thread {
                Ok(thread) => thread,
                Err(error) => return reply(Err(error)),
            };
            // What a full disk has no room for is visible to this thread only.
            let Some(searches) = searches.filter(|_| thread.share()) else {
                return reply(thread.answer(|reading| reading.tables(read)));
            };
            let job: SearchJob = Box::new(move |views| {
                reply(views.and_then(|views| contain_read(|| views.tables(&views.saved(), read))));
            });
            if let Err(unsent) = searches.send(job) {
                unsent.0(Err(ReadError::Stopped));
            }
        })));
    }

    /// Waits until everything submitted before is done. A long replay needs this, or the updates that wait to be indexed would fill the
    /// memory.
    pub fn settle(&self) {
        let (done, settled) = sync_channel(1);
        self.send(Job::Settle(done));
        // An error means that the thread has ended: there is nothing left to wait for.
        let _ = settled.recv();
    }

    fn send(&self, job: Job) {
        let queue = self.queue.as_ref().expect("the queue is open until the views are dropped");
        if let Err(unsent) = queue.send(job) {
            unsent.0.refuse();
        }
    }
}

impl Drop for Views {
    fn drop(&mut self) {
        // Its connections close first, so that the last one can write, and leaves no WAL behind.
        self.search = None;
        self.queue = None;
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}
