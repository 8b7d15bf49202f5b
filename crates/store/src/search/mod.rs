//! The folder `search`: an index of the words in messages. It is derived from the log, and may be deleted at any time.
//!
//! It consists of *segments*: files that each cover a stretch of the log, and never change. A word is erased by building its
//! segment again and deleting the old file, so no copy or prefix of it can stay behind. Nothing is synced: a segment that is
//! missing, damaged or of another log is built again, and meanwhile searches read its entries from the log. They always do that
//! with the newest few hundred.
//!
//! SQLite's FTS5 would not do. It leaves deleted words in its pages. And at 10 million messages it needs half a second for a
//! prefix beside a rare word, for a phrase of common words, or for 500 channels.
//!
//! One thread builds segments ([`indexer`]), and one answers searches, so that neither holds up other reads.

mod build;
mod catalog;
mod indexer;
mod segment;
mod unreadable;

use std::io;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use papo_chat::search::terms::{Place, Term};
use papo_chat::search::{Coverage, Damaged, SearchIndex, Segment};
use papo_protocol::log::Index;

pub(crate) use self::catalog::Catalog;
use self::indexer::Indexer;
use self::segment::Header;
use crate::error::ReadError;
use crate::views::{ViewsReader, ViewsSource};

/// How long a search may take. A broker asks another servidor after a second.
const PATIENCE: Duration = Duration::from_millis(700);

/// How soon an idle thread closes views that were replaced, which frees their space.
const IDLE: Duration = Duration::from_secs(1);

/// With more entries than this to read from the log, people notice that a search is slow.
const NOTICEABLE: Index = 20_000;

/// Searches and replies. It gets an error if the databases cannot be opened.
pub(crate) type SearchJob = Box<dyn FnOnce(Result<&ViewsReader, ReadError>) + Send>;

/// The two threads. Dropping this answers the pending searches, and ends them.
#[derive(Debug)]
pub(crate) struct SearchThreads {
    /// The searches, and a channel whose end stops the indexer.
    queues: Option<(Sender<SearchJob>, Sender<()>)>,
    threads: Vec<JoinHandle<()>>,
}

impl SearchThreads {
    pub(crate) fn start(
        source: &ViewsSource,
        catalog: &Arc<Catalog>,
        erase_within: Duration,
    ) -> io::Result<Self> {
        let ((searches, jobs), (running, stop)) = (channel(), channel());
        let mut this = Self { queues: Some((searches, running)), threads: Vec::new() };
        let named = |name: &str| std::thread::Builder::new().name(name.to_owned());
        let indexer = Indexer::new(Arc::clone(catalog), erase_within);
        let views = source.clone();
        this.threads.push(named("store-indexer").spawn(move || indexer.run(&views, &stop))?);
        let (views, catalog) = (source.clone(), Arc::clone(catalog));
        this.threads.push(named("store-search").spawn(move || serve(&views, &catalog, &jobs))?);
        Ok(this)
    }

    pub(crate) fn queue(&self) -> Option<Sender<SearchJob>> {
        self.queues.as_ref().map(|(searches, _)| searches.clone())
    }
}

impl Drop for SearchThreads {
    fn drop(&mut self) {
        self.queues = None;
        for thread in self.threads.drain(..) {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}

fn serve(source: &ViewsSource, catalog: &Catalog, jobs: &Receiver<SearchJob>) {
    let mut reader = None;
    loop {
        // The folder may be gone by the next search. If opening fails now, that search tries again.
        let _ = source.open_once(&mut reader);
        match jobs.recv_timeout(IDLE) {
            Ok(job) => job(source.open_once(&mut reader).inspect(|reader| catalog.load_once(reader))),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return,
        }
    }
}

/// The index as one search uses it.
#[derive(Debug)]
pub(crate) struct OneSearch<'a> {
    pub(crate) catalog: &'a Catalog,
    pub(crate) began: Instant,
    pub(crate) applied: Index,
}

impl SearchIndex for OneSearch<'_> {
    fn coverage(&self) -> Vec<Coverage> {
        self.catalog.segments().iter().map(Header::coverage).collect()
    }

    fn open(&self, entries: &RangeInclusive<Index>) -> Option<Box<dyn Segment + '_>> {
        let catalog = self.catalog;
        let (header, file) =
            catalog.open(*entries.end()).filter(|(header, _)| header.first <= *entries.start())?;
        let file = segment::Segment::open(&header, file)
            .map_err(|error| catalog.discard_damaged(&header, &error))
            .ok()?;
        Some(Box::new(OpenSegment { catalog, header, file }))
    }

    fn time_used(&self) -> f32 {
        self.began.elapsed().div_duration_f32(PATIENCE)
    }

    fn progress(&self) -> Option<u8> {
        let missing = self.catalog.missing(self.applied);
        (missing > NOTICEABLE).then(|| ((self.applied - missing) * 100 / self.applied) as u8)
    }
}

/// A segment that leaves the catalog when it turns out to be damaged.
struct OpenSegment<'a> {
    catalog: &'a Catalog,
    header: Header,
    file: segment::Segment,
}

impl Segment for OpenSegment<'_> {
    fn coverage(&self) -> Coverage {
        self.header.coverage()
    }

    fn scan(
        &self,
        ranges: &[RangeInclusive<Term>],
        wanted: &dyn Fn(Term) -> bool,
        each: &mut dyn FnMut(Term, &[Place]),
    ) -> Result<(), Damaged> {
        self.file.scan(ranges, wanted, each).map_err(|error| {
            self.catalog.discard_damaged(&self.header, &error);
            Damaged
        })
    }
}
