//! Rewrites the log into a fresh file. That gives the room of erased texts back, and leaves damaged pages behind.
//!
//! Rows must not shrink in place (see [`words`](crate::log::words)). So the writer's thread fills a [`LogCopy`] in small steps between its
//! batches, repeats their erasures and truncations in it, and [replaces](WritableLog::replace) the log once the copy has caught up. No
//! other thread writes either file, so no write can come between the last step and the replacement.
//!
//! Steps are taken only during a *turn*, which the store's owner grants. The copy is deleted as soon as it fails, or the disk gets tight.
//! A disk without room for a copy gets a [`Compaction`] instead, which writes more and frees less.

mod compaction;
mod tally;

use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, Instant};

use papo_protocol::log::{DiskWrite, Index};
use parking_lot::Mutex;

use self::compaction::{Compaction, Progress};
use self::tally::Tally;
use crate::directory::DataDir;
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
/// The same two for a disk that is tight, where people wait for the room.
const ERASED_SHARE_IF_TIGHT: u64 = 256;
const LEAST_ERASED_IF_TIGHT: u64 = 32 << 10;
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
    /// How many more free bytes the rewrite after a repair needs.
    pub missing_bytes: u64,
    /// The last entry of the unfinished copy, if there is one.
    pub copied: Option<Index>,
    /// Whether a compaction has begun, and waits for further turns.
    pub is_compacting: bool,
    /// How many rewrites and compactions have ended.
    pub completed: u64,
    /// How many were given up.
    pub abandoned: u64,
    /// Whether a repair or an erasure waits for a rewrite, because it has met a damaged page.
    pub is_urgent: bool,
    /// Whether the folder [`DAMAGED`](crate::DAMAGED) keeps an earlier file of the log, which had more rows.
    pub keeps_damaged_log: bool,
}

impl RewriteStatus {
    /// Whether a rewrite or a compaction is unfinished.
    pub const fn is_running(&self) -> bool {
        self.copied.is_some() || self.is_compacting
    }
}

/// The part of the writer's thread that rewrites the log.
#[derive(Debug)]
pub(crate) struct Rewriter {
    copy: Option<LogCopy>,
    /// With fewer free bytes, the copy is given up.
    least_free: u64,
    next_copy: Instant,
    compaction: Option<Compaction>,
    /// The erased bytes that the last compaction has found and not freed. Another would not free them either.
    left_by_compaction: Option<u64>,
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
            least_free: 0,
            next_copy: Instant::now(),
            compaction: None,
            left_by_compaction: None,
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
        self.next_copy = Instant::now() + LAST_RETRY;
        self.status.abandoned += 1;
        self.publish();
    }

    /// Takes a step if one is due; every turn has at least one. The log ends at `last`. An error is one of the log, not of the copy.
    pub(crate) fn work(&mut self, log: &mut WritableLog, last: Index) -> Result<(), DiskError> {
        if self.has_copy() && self.dir.space().free < self.least_free {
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
        if self.compaction.is_some() {
            return self.compact(log, last);
        }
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
        let (bytes, erased, disk) = (sqlite::used_size(log)?, self.tally.bytes, self.dir.space());
        let has_damaged_page = self.dir.has_damaged_page.load(Relaxed);
        let is_repair = has_damaged_page || meta::get(log, &values::UNTIDY)?.is_some();
        // Only a repair is worth a part of the reserve.
        self.least_free = if is_repair { disk.reserve() / 2 } else { disk.reserve() };
        let missing = (bytes.saturating_sub(erased) + 2 * self.least_free).saturating_sub(disk.free);
        if is_repair && missing > 0 && self.status.missing_bytes == 0 {
            tracing::warn!(missing, "too little free room to rewrite the log: enlarge the disk");
        }
        self.status.missing_bytes = if is_repair { missing } else { 0 };
        self.began = Instant::now();
        if (is_repair || is_rewrite_due(erased, bytes)) && missing == 0 && self.began >= self.next_copy {
            tracing::info!(
                bytes,
                erased,
                "rewriting the log to free the room of erased texts, or after damage"
            );
            self.retry = FIRST_RETRY;
            match LogCopy::create(&self.dir, log) {
                Ok(copy) => self.copy = Some(copy),
                Err(error) => self.abandon(&error),
            }
            return Ok(());
        }
        let newly_erased = erased.saturating_sub(self.left_by_compaction.unwrap_or(0));
        let is_due = missing > 0 && is_rewrite_due(newly_erased, bytes)
            || disk.is_tight() && newly_erased >= LEAST_ERASED_IF_TIGHT.max(bytes / ERASED_SHARE_IF_TIGHT);
        // The process before may have ended between the two halves of a compaction.
        let may_be_unfinished =
            self.left_by_compaction.is_none() && disk.is_tight() && bytes < sqlite::size(log)?;
        if (is_due || may_be_unfinished) && !has_damaged_page {
            tracing::info!(bytes, erased, "compacting the log in place, because the disk has little room");
            self.compaction = Some(Compaction::Repacking { after: 0 });
            self.left_by_compaction = Some(erased);
        } else {
            self.turn_end = None;
        }
        Ok(())
    }

    fn compact(&mut self, log: &mut WritableLog, last: Index) -> Result<(), DiskError> {
        self.compaction.take_if(|_| self.dir.has_damaged_page.load(Relaxed));
        let Some(compaction) = &mut self.compaction else { return Ok(()) };
        match compaction.step(log.get(), last) {
            Ok(Progress::Freed(bytes)) => {
                self.tally.bytes = self.tally.bytes.saturating_sub(bytes);
                self.left_by_compaction = self.left_by_compaction.map(|left| left.saturating_sub(bytes));
            }
            Ok(Progress::Blocked) => self.next_step = Instant::now() + FIRST_RETRY,
            Ok(Progress::Done) => {
                tracing::info!(left = self.tally.bytes, took = ?self.began.elapsed(), "log compacted");
                self.compaction = None;
                self.status.completed += 1;
            }
            Err(error) if error.is_full() => {
                let log = log.get();
                log.checkpoints.give_room_back_with(&log.connection, &self.dir.ballast)?;
                if !self.dir.ballast.give_way() {
                    self.next_step = Instant::now() + ROOM_CHECK;
                }
            }
            Err(error) => return Err(error),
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
                self.left_by_compaction = None;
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

    fn publish(&mut self) {
        self.status.erased_bytes = self.tally.bytes;
        self.status.is_urgent = self.dir.has_damaged_page.load(Relaxed);
        self.status.copied = self.copy.as_ref().map(|copy| copy.last);
        self.status.is_compacting = self.compaction.is_some();
        *self.published.lock() = self.status;
    }
}
