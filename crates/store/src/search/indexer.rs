//! Builds the segments that are missing, newest first, and replaces those that hold erased words.
//!
//! While people write, it pauses between small steps. A low priority would not do: the thread would be descheduled while
//! it holds SQLite's locks, and the log's writer would wait for it.

use std::collections::BTreeMap;
use std::error::Error;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use papo_chat::views::{ALL, List, Order, last_rewrite};
use papo_protocol::log::Index;

use super::build::Build;
use super::catalog::Catalog;
use super::segment::Header;
use super::unreadable::Unreadable;
use crate::error::ReadError;
use crate::views::{SavedViews, ViewsReader, ViewsSource};

/// So few entries at the end of the log are not worth a segment.
const TAIL: Index = 512;
/// How many entries a [`Place`](papo_chat::search::terms::Place) can tell apart.
const MAX_ENTRIES: Index = 1 << 16;
/// A long gap is filled from its end, this many entries at a time.
const STRETCH: Index = 4 * MAX_ENTRIES;

/// A segment ends with the message that reaches this many postings: about 28,000 messages of twelve words.
const POSTINGS: usize = 416 * 1024;
/// One that is built again may have more, so that longer edits do not split it.
const REBUILT_POSTINGS: usize = 480 * 1024;
/// With room for one more message that has all the files it can have, because growing would copy them. Only the used part takes
/// memory, which is seldom more than 8 MiB.
const CAPACITY: usize = 2 * 1024 * 1024;

/// With more new entries a second, the chat is busy.
const BUSY: f64 = 1000.0;
/// Then a pause is this many times as long as the step before it.
const YIELD: u32 = 49;
/// The same while anybody writes, and little is to be done. All servidores build a segment at the same moment, and may share a machine.
const QUIET_YIELD: u32 = 7;
/// With more dirty segments than this, or a longer gap than one segment, much is to be done.
const FEW_DIRTY: usize = 2;
const MAX_PAUSE: Duration = Duration::from_millis(200);

/// How often it looks for erased words, and for a change in the load.
const REVIEW: Duration = Duration::from_secs(1);
/// How many of those intervals it builds nothing after a failure, or leaves out entries that it could not read.
const RETRY_REVIEWS: u32 = 10;

type Failure = Box<dyn Error>;

/// The thread's state.
pub(super) struct Indexer {
    catalog: Arc<Catalog>,
    erase_within: Duration,
    /// By the first entry and the `as_of` of a segment.
    freshness: BTreeMap<(Index, Index), Freshness>,
    build: Option<Build>,
    /// The time of the last review, and the last entry then.
    reviewed: Option<(Instant, Index)>,
    is_busy: bool,
    is_used: bool,
    /// When work failed, unless a segment was added since.
    failed_at: Option<Instant>,
    unreadable: Unreadable,
    started: Instant,
}

/// Whether a segment holds erased words.
#[derive(Clone, Copy)]
struct Freshness {
    /// It held none at this time.
    clean_at: Instant,
    /// The entries up to this one were considered.
    checked: Index,
    /// One of them that has erased something in it.
    dirtied_by: Option<Index>,
}

impl Indexer {
    pub(super) fn new(catalog: Arc<Catalog>, erase_within: Duration) -> Self {
        let freshness = BTreeMap::new();
        Self {
            catalog,
            erase_within,
            freshness,
            build: None,
            reviewed: None,
            is_busy: false,
            is_used: false,
            failed_at: None,
            unreadable: Unreadable::default(),
            started: Instant::now(),
        }
    }

    /// Works until the sender of `stop` is dropped.
    pub(super) fn run(mut self, source: &ViewsSource, stop: &Receiver<()>) {
        let mut reader = None;
        loop {
            let pause = self.turn(source, &mut reader).unwrap_or_else(|error| {
                if self.failed_at.replace(Instant::now()).is_none() {
                    tracing::warn!(%error, "cannot update the search index: searches get slower until it works again");
                }
                self.build = None;
                self.interval()
            });
            if stop.recv_timeout(pause) != Err(RecvTimeoutError::Timeout) {
                return;
            }
        }
    }

    fn interval(&self) -> Duration {
        REVIEW.min(self.erase_within / 8)
    }

    /// Does one step if it can, and returns the pause after it.
    fn turn(&mut self, source: &ViewsSource, reader: &mut Option<ViewsReader>) -> Result<Duration, Failure> {
        let views = source.open_once(reader);
        if source.dir.is_gone() {
            return Ok(self.interval());
        }
        if self.catalog.is_outdated.swap(false, Ordering::Relaxed) {
            self.clear()?;
        }
        match views.map_err(Failure::from).and_then(|views| self.step(views)) {
            Err(error) if error.downcast_ref() == Some(&ReadError::Rebuilding) => self.wait_for_views(),
            stepped => stepped,
        }
    }

    /// Only the views know which segments hold erased words. So if their rebuild takes too long, all segments go.
    fn wait_for_views(&mut self) -> Result<Duration, Failure> {
        let clean_at = self.freshness.values().map(|it| it.clean_at).min().unwrap_or(self.started);
        if clean_at.elapsed() >= self.erase_within / 4 * 3 {
            self.clear()?;
        }
        Ok(self.interval())
    }

    fn clear(&mut self) -> Result<(), Failure> {
        self.build = None;
        self.freshness.clear();
        Ok(self.catalog.clear()?)
    }

    fn step(&mut self, views: &ViewsReader) -> Result<Duration, Failure> {
        if self.reviewed.is_none_or(|(at, _)| at.elapsed() >= self.interval()) {
            self.review(views)?;
        }
        if self.build.is_none() {
            let saved = views.saved();
            let missing = self.catalog.missing(saved.applied);
            self.catalog
                .indexed
                .store(saved.applied - if missing < TAIL { 0 } else { missing }, Ordering::Relaxed);
            self.build = self.next_build(views, saved)?;
        }
        let Some(mut build) = self.build.take() else { return Ok(self.interval()) };
        let began = Instant::now();
        if let Some(entries) = build.step(views)? {
            self.finish_before(build, entries)?;
        } else if build.header.last < build.until {
            self.build = Some(build);
        } else {
            self.finish(build)?;
        }
        Ok(MAX_PAUSE.min(began.elapsed() * self.yield_factor(views.saved().applied)))
    }

    fn yield_factor(&self, applied: Index) -> u32 {
        let dirty = self.freshness.values().filter(|it| it.dirtied_by.is_some()).count();
        if self.is_busy && self.due(applied).is_none() {
            YIELD
        } else if self.is_used && dirty <= FEW_DIRTY && self.catalog.missing(applied) < MAX_ENTRIES {
            QUIET_YIELD
        } else {
            0
        }
    }

    /// Finds the segments that hold erased words. Deletes those whose replacement would come too late.
    fn review(&mut self, views: &ViewsReader) -> Result<(), Failure> {
        let (now, saved) = (Instant::now(), views.saved());
        if let Some((then, applied)) = self.reviewed.replace((now, saved.applied)) {
            self.is_used = saved.applied > applied;
            self.is_busy = (saved.applied - applied) as f64 > BUSY * (now - then).as_secs_f64();
        }
        self.unreadable.forget_older_than(self.interval() * RETRY_REVIEWS);
        self.catalog.load_once(views);
        let reconciled = self.catalog.reconcile(views);
        let mut freshness = BTreeMap::new();
        for header in self.catalog.segments() {
            // Nobody knows for how long a segment of an earlier process has been dirty, so it is due at once.
            let clean_at = now.checked_sub(self.erase_within / 4).unwrap_or(now);
            let known = self.freshness.get(&(header.first, header.as_of)).copied();
            let mut it = known.unwrap_or(Freshness { clean_at, checked: header.as_of, dirtied_by: None });
            if it.dirtied_by.is_none() && it.checked < saved.applied {
                it.dirtied_by =
                    views.tables(&saved, |tables| last_rewrite(tables, &header.entries(), it.checked))?;
                it.checked = saved.applied;
            }
            if it.dirtied_by.is_none() {
                it.clean_at = now;
            } else if now - it.clean_at >= self.erase_within / 4 * 3 {
                self.catalog.discard(&header)?;
                continue;
            }
            freshness.insert((header.first, header.as_of), it);
        }
        self.freshness = freshness;
        Ok(reconciled?)
    }

    /// A dirty segment that has waited long enough for further erasures. A small one is cheap to build, and waits less.
    fn due(&self, applied: Index) -> Option<Header> {
        if self.freshness.values().all(|it| it.dirtied_by.is_none()) {
            return None;
        }
        self.catalog.segments().into_iter().rev().find(|header| {
            let share = (2.0 * header.length() as f64 / MAX_ENTRIES as f64).min(1.0);
            self.freshness.get(&(header.first, header.as_of)).is_some_and(|it| {
                it.dirtied_by.is_some_and(|entry| entry <= applied)
                    && it.clean_at.elapsed() >= (self.erase_within / 4).mul_f64(share)
            })
        })
    }

    fn next_build(&self, views: &ViewsReader, saved: Arc<SavedViews>) -> Result<Option<Build>, Failure> {
        if self.failed_at.is_some_and(|at| at.elapsed() < self.interval() * RETRY_REVIEWS) {
            return Ok(None);
        }
        let dirty = self.due(saved.applied);
        let last_file =
            views.tables(&saved, |tables| tables.first(List::FileChanges, ALL, Order::Descending))?;
        let last_file = last_file.filter(|row| row.value <= saved.applied).map_or(0, |row| row.index);
        let next = dirty.map(|old| (old.first, old.last)).or_else(|| self.next_gap(saved.applied, last_file));
        let Some((first, until)) = next else { return Ok(None) };
        if !views.space()?.fits_cache(0) {
            return Err("the disk is nearly full".into());
        }
        let mut header = Header::new(first, saved.applied, saved.log);
        header.is_full = dirty.is_some_and(|old| old.is_full) || until - first >= MAX_ENTRIES;
        let until = until.min(first + MAX_ENTRIES - 1);
        let room = if dirty.is_some() { REBUILT_POSTINGS } else { POSTINGS };
        let postings = Vec::with_capacity(CAPACITY);
        Ok(Some(Build { header, until, room, postings, saved, began: Instant::now(), dirty }))
    }

    /// The first and the last entry of the newest stretch that is worth a segment.
    ///
    /// One file can have the words of a thousand messages, so a short tail is worth one if it has the `last_file`.
    fn next_gap(&self, applied: Index, last_file: Index) -> Option<(Index, Index)> {
        let gaps = self.catalog.gaps(applied).into_iter().flat_map(|gap| self.unreadable.split(gap));
        let mut gaps = gaps.map(RangeInclusive::into_inner);
        let (mut first, last) = gaps.rfind(|(first, last)| {
            *last < applied || last - first + 1 >= TAIL || (*first..=*last).contains(&last_file)
        })?;
        // Takes in the small segments before it, so that each is less than half as long as the one before.
        for before in self.catalog.segments().iter().rev().filter(|_| last == applied) {
            let can_grow = !before.is_full && !self.unreadable.overlaps(&before.entries());
            if before.last + 1 == first && can_grow && before.length() <= 2 * (last - first + 1) {
                first = before.first;
            }
        }
        Some((first.max(last.saturating_sub(STRETCH) + 1), last))
    }

    /// Ends a build that has met entries which it cannot read.
    fn finish_before(&mut self, build: Build, entries: RangeInclusive<Index>) -> Result<(), Failure> {
        if let Some(dirty) = &build.dirty {
            self.catalog.discard(dirty)?;
        }
        // A merge is not worth losing the words of such an entry.
        let is_indexed =
            self.catalog.segments().iter().any(|header| header.entries().contains(entries.start()));
        self.unreadable.add(entries);
        if is_indexed || build.header.length() == 0 { Ok(()) } else { self.finish(build) }
    }

    fn finish(&mut self, Build { header, mut postings, began, .. }: Build) -> Result<(), Failure> {
        postings.sort_unstable();
        postings.dedup();
        self.catalog.add(header, &postings)?;
        let freshness = Freshness { clean_at: began, checked: header.as_of, dirtied_by: None };
        self.freshness.insert((header.first, header.as_of), freshness);
        self.failed_at = None;
        Ok(())
    }
}
