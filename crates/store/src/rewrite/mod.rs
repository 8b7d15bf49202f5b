//! Rewrites the log into a fresh file. That gives the room of erased texts back, and leaves damaged pages behind.
//!
//! Rows must not shrink in place (see [`words`](crate::log::words)). So the writer's thread fills a [`LogCopy`] in small steps between its
//! batches, repeats their erasures and truncations in it, and [replaces](WritableLog::replace) the log once the copy has caught up. No
//! other thread writes either file, so no write can come between the last step and the replacement.
//!
//! Steps are taken only during a *turn*, which the store's owner grants. The copy is deleted as soon as it fails, or the disk gets tight.

mod tally;

use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, Instant};

use papo_protocol::log::{DiskWrite, Index};
use parking_lot::Mutex;

use self::tally::Tally;
use crate::directory::{DataDir, LOG_RESERVE, free_bytes};
use crate::disk_error::DiskError;
use crate::event::Reporter;
use crate::log::copy::{CopyStep, LogCopy};
use crate::log::values;
use crate::log::writable::{Replacement, WritableLog};
use crate::{meta, sqlite};

/// A rewrite is due when erased texts take one in this many bytes of the log. So it copies at most seven bytes for each that it frees.
const ERASED_SHARE: u64 = 8;
/// Fewer erased bytes are never worth it.
const LEAST_ERASED: u64 = 256 << 10;
/// How often the free room is checked while a copy waits for the next turn.
const ROOM_CHECK: Duration = Duration::from_millis(200);
/// The pause after the log was found in use. It doubles each time, because every attempt holds up writes.
const FIRST_RETRY: Duration = Duration::from_millis(100);
/// The longest such pause, and the pause after a failure.
const LAST_RETRY: Duration = Duration::from_mins(1);

/// Whether so many bytes of erased texts make it worth rewriting a log of this size.
pub fn is_rewrite_due(erased_bytes: u64, log_bytes: u64) -> bool {
    erased_bytes >= LEAST_ERASED.max(log_bytes / ERASED_SHARE)
}

/// What rewriting has done since the store was started, and what it waits for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RewriteStatus {
    /// The bytes of the log that erased texts take. The first turns count them.
    pub erased_bytes: u64,
    /// How many more free bytes a rewrite needs that is due.
    pub missing_bytes: u64,
    /// The last entry of the unfinished copy, if there is one.
    pub copied: Option<Index>,
    /// How many rewrites have replaced the log.
    pub completed: u64,
    /// How many were given up.
    pub abandoned: u64,
    /// Whether a repair or an erasure waits for a rewrite, because it has met a damaged page.
    pub is_urgent: bool,
    /// Whether the folder [`DAMAGED`](crate::DAMAGED) keeps an earlier file of the log, which had more rows.
    pub keeps_damaged_log: bool,
}

/// The part of the writer's thread that rewrites the log.
#[derive(Debug)]
pub(crate) struct Rewriter {
    copy: Option<LogCopy>,
    tally: Tally,
    /// The end of the turn, while there may be work in it.
    turn_end: Option<Instant>,
    next_step: Instant,
    retry: Duration,
    /// Whether a batch was stored since the last step.
    is_busy: bool,
    began: Instant,
    status: RewriteStatus,
    pub(crate) published: Arc<Mutex<RewriteStatus>>,
    reporter: Reporter,
    dir: Arc<DataDir>,
}

impl Rewriter {
    pub(crate) fn new(dir: Arc<DataDir>, reporter: Reporter) -> Self {
        let status = RewriteStatus { keeps_damaged_log: dir.has_damaged_log(), ..RewriteStatus::default() };
        Self {
            copy: None,
            tally: Tally::default(),
            turn_end: None,
            next_step: Instant::now(),
            retry: FIRST_RETRY,
            is_busy: false,
            began: Instant::now(),
            status,
            published: Arc::new(Mutex::new(status)),
            reporter,
            dir,
        }
    }

    pub(crate) const fn begin_turn(&mut self, end: Instant) {
        self.turn_end = Some(end);
    }

    /// How soon [`Rewriter::work`] has to be called even if nothing is written.
    pub(crate) fn patience(&self) -> Option<Duration> {
        let step = self.turn_end.map(|_| self.next_step.saturating_duration_since(Instant::now()));
        step.into_iter().chain(self.copy.as_ref().map(|_| ROOM_CHECK)).min()
    }

    /// Follows a batch that the log has committed. `zeroed` is how many bytes it has erased, by entry.
    pub(crate) fn follow(&mut self, writes: &[DiskWrite], zeroed: &[(Index, u64)]) {
        self.is_busy = true;
        for (index, bytes) in zeroed {
            self.tally.add(*index, *bytes);
        }
        if let Some(Err(error)) = self.copy.as_mut().map(|copy| copy.follow(writes)) {
            self.abandon(&error);
        }
    }

    pub(crate) const fn has_copy(&self) -> bool {
        self.copy.is_some()
    }

    pub(crate) fn discard_damaged_log(&mut self) {
        self.dir.discard_damaged_log();
        self.status.keeps_damaged_log = false;
        self.publish();
    }

    /// Deletes the copy.
    pub(crate) fn abandon(&mut self, reason: &dyn std::fmt::Display) {
        tracing::warn!(%reason, "rewriting the log is given up, and will be tried again");
        self.copy = None;
        self.turn_end = None;
        self.next_step = Instant::now() + LAST_RETRY;
        self.status.abandoned += 1;
        self.publish();
    }

    /// Takes a step if one is due; every turn has at least one. The log ends at `last`. An error is one of the log, not of the copy.
    pub(crate) fn work(&mut self, log: &mut WritableLog, last: Index) -> Result<(), DiskError> {
        if self.has_copy() && self.free_bytes() < LOG_RESERVE {
            self.abandon(&"the disk is nearly full");
        }
        let began = Instant::now();
        if self.turn_end.is_some() && began >= self.next_step {
            self.step(log, last)?;
            // Writes get at least half of the time.
            if std::mem::take(&mut self.is_busy) {
                self.next_step = self.next_step.max(Instant::now() + began.elapsed());
            }
        }
        self.turn_end.take_if(|end| *end <= self.next_step.max(Instant::now()));
        self.publish();
        Ok(())
    }

    fn step(&mut self, log: &mut WritableLog, last: Index) -> Result<(), DiskError> {
        let connection = &log.get().connection;
        if !self.tally.is_complete() {
            return self.tally.step(connection);
        }
        let Some(copy) = &mut self.copy else { return self.begin_if_due(connection) };
        let mut step = CopyStep::read(connection, copy.last, last)?;
        for hole in &step.holes {
            self.reporter.fail(&self.dir.log(), &DiskError::DamagedEntry(*hole, "it is missing".to_owned()));
        }
        if step.last == last {
            // A copy that ended early would pass for all that was acknowledged.
            if last > copy.last && step.last_found.is_none_or(|found| found.index < last) {
                return Err(DiskError::damaged("its last entry cannot be read"));
            }
            step.read_values(connection)?;
        }
        match copy.append(&step) {
            Ok(()) if copy.last == last => self.finish(log)?,
            Ok(()) => {}
            Err(error) => self.abandon(&error),
        }
        Ok(())
    }

    fn begin_if_due(&mut self, log: &rusqlite::Connection) -> Result<(), DiskError> {
        let bytes = sqlite::size(log)?;
        let erased = self.tally.bytes;
        let is_due = is_rewrite_due(erased, bytes)
            || self.dir.has_damaged_page.load(Relaxed)
            || meta::get(log, &values::UNTIDY)?.is_some();
        let needed = bytes.saturating_sub(erased) + LOG_RESERVE;
        let missing = if is_due { needed.saturating_sub(self.free_bytes()) } else { 0 };
        if missing > 0 && self.status.missing_bytes == 0 {
            tracing::warn!(erased, missing, "too little free room to rewrite the log: enlarge the disk");
        }
        self.status.missing_bytes = missing;
        if !is_due || missing > 0 {
            self.turn_end = None;
            return Ok(());
        }
        tracing::info!(bytes, erased, "rewriting the log to free the room of erased texts, or after damage");
        self.began = Instant::now();
        self.retry = FIRST_RETRY;
        match LogCopy::create(&self.dir, log) {
            Ok(copy) => self.copy = Some(copy),
            Err(error) => self.abandon(&error),
        }
        Ok(())
    }

    fn finish(&mut self, log: &mut WritableLog) -> Result<(), DiskError> {
        let erased_in_copy = self.copy.as_ref().map_or(0, |copy| copy.erased_bytes);
        let before = sqlite::size(&log.get().connection)?;
        let paused = Instant::now();
        match log.replace(&mut self.copy, &self.dir, &self.reporter)? {
            Replacement::Done => {
                let after = sqlite::size(&log.get().connection)?;
                tracing::info!(before, after, took = ?self.began.elapsed(), pause = ?paused.elapsed(), "log rewritten");
                self.tally.bytes = erased_in_copy;
                self.dir.has_damaged_page.store(false, Relaxed);
                self.status.completed += 1;
                self.status.keeps_damaged_log = self.dir.has_damaged_log();
                self.turn_end = None;
            }
            Replacement::InUse => {
                if self.retry == LAST_RETRY {
                    tracing::warn!("the rewritten log waits until no other program has log.db open");
                }
                self.next_step = Instant::now() + self.retry;
                self.retry = LAST_RETRY.min(self.retry * 2);
            }
            Replacement::Failed(error) => self.abandon(&error),
        }
        Ok(())
    }

    /// A disk that cannot be measured counts as full.
    fn free_bytes(&self) -> u64 {
        free_bytes(&self.dir.log()).unwrap_or(0)
    }

    fn publish(&mut self) {
        self.status.erased_bytes = self.tally.bytes;
        self.status.is_urgent = self.dir.has_damaged_page.load(Relaxed);
        self.status.copied = self.copy.as_ref().map(|copy| copy.last);
        *self.published.lock() = self.status;
    }
}
