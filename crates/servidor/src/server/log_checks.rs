//! Reads the log for the [scrub](Scrub) and for the replica's repairs, and follows up on what they find.

use std::ops::RangeInclusive;
use std::sync::mpsc;
use std::time::{Duration, Instant};

use papo_chat::repair::Condition;
use papo_chat::replica::{FETCH_BYTES, Input, Notice, Scrub, Status};
use papo_protocol::clock;
use papo_protocol::log::Index;
use papo_protocol::voters::DiskId;
use papo_protocol::wire::files::{FilesReport, FilesRequest, LogCheckProgress};
use papo_store::{Checked, ChunkThread};
use papo_transport::Net;

use super::Server;
use crate::damage_history::DamageHistory;
use crate::log_health::{DamageReporter, summarize};

/// The bytes of one step. A follower that catches up may wait for the same thread.
const STEP_BYTES: usize = 256 << 10;
/// How often a rewrite that repairs wait for gets a turn, and how long that is.
const URGENT_TURN: Duration = Duration::from_millis(200);

/// The result of a step of the scrub.
struct Step {
    read: Index,
    damaged: Vec<RangeInclusive<Index>>,
    took: Duration,
}

/// What a restart keeps.
type Saved = (DiskId, Index, DamageHistory);

pub(super) struct LogChecks {
    scrub: Scrub,
    /// Whether the scrub runs by itself, and not only for sweeps.
    is_periodic: bool,
    steps: mpsc::Receiver<Step>,
    steps_from: mpsc::Sender<Step>,
    history: DamageHistory,
    saved: Option<Saved>,
    /// How many entries were repaired before the last check on demand.
    mended_before_check: Option<u64>,
    /// How many entries a salvage has left out at the end, until the log has them again.
    cut_off: Option<u64>,
    /// Whether a sweep has begun since the store has kept a damaged file.
    has_swept: bool,
    /// While repairs wait for a rewrite, when that gets its next turn.
    urgent_turn: Option<Instant>,
    lost_texts: Vec<Index>,
    reporter: DamageReporter,
}

impl LogChecks {
    /// `cut_off` is known if this start has salvaged the log.
    pub(super) fn new(
        now: clock::Instant,
        (bookmarks, disk): (&ChunkThread, DiskId),
        cut_off: Option<u64>,
        is_periodic: bool,
        metrics: &papo_service::Metrics,
    ) -> Self {
        let saved = bookmarks
            .bookmark(Checked::Log)
            .and_then(|bytes| papo_protocol::codec::decode::<Saved>(&bytes).ok());
        // The file stays when the log is set aside.
        let saved = saved.filter(|(of, ..)| *of == disk);
        let (bookmark, history) =
            saved.clone().map(|(_, bookmark, history)| (bookmark, history)).unwrap_or_default();
        let (steps_from, steps) = mpsc::channel();
        Self {
            scrub: Scrub::new(now, bookmark),
            is_periodic,
            steps,
            steps_from,
            history,
            saved,
            mended_before_check: None,
            cut_off,
            has_swept: false,
            urgent_turn: None,
            lost_texts: Vec::new(),
            reporter: DamageReporter::new(metrics),
        }
    }

    /// When [`Server::turn_log_checks`] must be called.
    pub(super) fn deadline(&self) -> Option<clock::Instant> {
        self.scrub.deadline().filter(|_| self.is_periodic || self.scrub.is_sweeping())
    }
}

impl<N: Net> Server<N> {
    pub(super) fn examine_log(&self, read: u64, range: RangeInclusive<Index>) {
        let (done, waker) = (self.log_reads_from.clone(), self.net.waker());
        self.reader.examine(range, FETCH_BYTES, move |found| {
            // After an error, the store ends the process.
            if found.is_ok_and(|(found, _)| done.send(Input::LogExamined { read, found }).is_ok()) {
                waker.wake();
            }
        });
    }

    /// Has the replica repair entries that a read has found damaged.
    pub(super) fn found_damage(&mut self, entries: RangeInclusive<Index>, what: impl std::fmt::Display) {
        if self.replica.condition_of(*entries.start()).is_none() {
            self.log_checks.reporter.found(what);
        }
        self.replica.handle(self.clocks.now(), Input::Damaged(entries));
    }

    pub(super) fn turn_log_checks(&mut self) {
        let now = self.clocks.now();
        while let Ok(Step { read, damaged, took }) = self.log_checks.steps.try_recv() {
            self.log_checks.scrub.step_done(now.instant, read, took);
            for run in damaged {
                let what = format!("the check cannot read the entries {} to {}", run.start(), run.end());
                self.found_damage(run, what);
            }
        }
        let checks = &mut self.log_checks;
        if checks.deadline().is_some()
            && let Some(range) = checks.scrub.next_step(now.instant, self.replica.stored_end())
        {
            let (done, waker) = (checks.steps_from.clone(), self.net.waker());
            self.reader.examine(range, STEP_BYTES, move |found| {
                let step = found.map(|(found, took)| Step {
                    read: *found.range.end(),
                    damaged: found.damaged(),
                    took,
                });
                if step.is_ok_and(|step| done.send(step).is_ok()) {
                    waker.wake();
                }
            });
        }
        if !self.writer.rewrite_status().is_urgent {
            if checks.urgent_turn.take().is_some() {
                self.replica.handle(now, Input::RetryRepairs);
            }
        } else if checks.urgent_turn.is_none_or(|due| Instant::now() >= due) {
            checks.urgent_turn = Some(Instant::now() + URGENT_TURN);
            self.writer.rewrite_for(2 * URGENT_TURN);
        }
    }

    pub(super) fn take_repair_notice(&mut self, notice: &Notice) {
        self.log_checks.reporter.tell(notice);
        let is_news = match *notice {
            Notice::Mended { first, count } => {
                if self.log_checks.lost_texts.contains(&first) {
                    self.indexing.views().rebuild_search_index();
                }
                self.log_checks.history.note_damage(self.clocks.now().wall, count)
            }
            Notice::TextLost(index) => {
                self.log_checks.lost_texts.push(index);
                self.log_checks.history.note_damage(self.clocks.now().wall, 0)
            }
            // Every start finds it again, so it is no occasion.
            Notice::EntryLost(_) => !self.log_checks.scrub.is_sweeping(),

            _ => false,
        };
        // Damage seldom comes alone.
        if is_news {
            self.begin_sweep();
        }
    }

    fn begin_sweep(&mut self) {
        self.log_checks.scrub.begin_sweep(self.clocks.now().instant, self.replica.stored_end());
        self.log_checks.has_swept = self.writer.rewrite_status().keeps_damaged_log;
    }

    /// Updates the status and the metrics, and ends what damage has begun once that is over.
    pub(super) fn review_log(&mut self, status: &Status) {
        let now = self.clocks.now();
        let damage = self.replica.damage(now);
        let keeps_damaged_log = self.writer.rewrite_status().keeps_damaged_log;
        if keeps_damaged_log && !self.log_checks.has_swept {
            self.begin_sweep();
        }
        if let Some(count) = self.log_checks.cut_off.take_if(|_| self.is_serving) {
            self.take_repair_notice(&Notice::Mended { first: status.last.saturating_sub(count) + 1, count });
        }
        let checks = &mut self.log_checks;
        if !checks.scrub.is_sweeping()
            && damage.runs.iter().all(|(_, condition)| *condition == Condition::Lost)
        {
            checks.history.end_occasion();
            if keeps_damaged_log && self.is_serving && damage.runs.is_empty() {
                self.writer.discard_damaged_log();
                checks.has_swept = false;
            }
        }
        if !damage.is_trying {
            checks.lost_texts.clone_from(&damage.lost_texts);
        }
        let mut health = summarize(&damage);
        let is_voter = status.voters.iter().any(|voter| voter.id == status.me);
        health.has_lost_vote = keeps_damaged_log && !is_voter && !self.replica.has_hole();
        (health.mended, health.occasions) =
            (checks.history.mended, checks.history.recent_occasions(now.wall));
        checks.reporter.show(&health);
        self.requests.about.log = health;
    }

    pub(super) fn save_log_checks(&mut self) {
        let checks = &mut self.log_checks;
        let saved = Some((self.replica.me().disk, checks.scrub.bookmark(), checks.history.clone()));
        if saved != checks.saved {
            let bytes = rmp_serde::to_vec(&saved).expect("writing to memory does not fail");
            self.mending.thread.save_bookmark(Checked::Log, bytes);
            checks.saved = saved;
        }
    }

    /// Does what `papo files` asks of the log, and adds that to the report.
    pub(super) fn report_on_log(&mut self, request: &FilesRequest, report: &mut FilesReport) {
        let now = self.clocks.now();
        if request.check_log {
            self.log_checks.mended_before_check = Some(self.log_checks.history.mended);
            self.begin_sweep();
            self.replica.handle(now, Input::RetryRepairs);
        }
        for index in &request.forget {
            tracing::info!(index, "an operator gives up a lost text");
            self.replica.handle(now, Input::ForgetLostText(*index));
        }
        self.review_log(&self.replica.status(now));
        let checks = &self.log_checks;
        let is_trying = self.replica.damage(now).is_trying;
        report.log = Some(self.requests.about.log.clone());
        report.log_check =
            checks.mended_before_check.zip(checks.scrub.sweep()).map(|(before, sweep)| LogCheckProgress {
                entries: sweep.entries,
                done: sweep.read,
                mended: checks.history.mended - before,
                is_finished: !checks.scrub.is_sweeping() && !is_trying,
            });
    }
}
