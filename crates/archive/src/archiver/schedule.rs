//! When the archive is inspected: at the start, at an interval, after damage, and whenever something may be due to be erased.

use std::fmt::Display;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::{Archiver, LONG_ABSENCE};
use crate::Error;
use crate::inspection::{Findings, Inspection, Verification};

/// Erasing may be late by this part of its delay, so that one inspection serves many deletions.
const LATENESS: u32 = 30;
/// An inspection that has failed is repeated after this many times as long as it took, and a second more for each failure in a row.
const RETRY_FACTOR: i64 = 4;
const LONGEST_PAUSE: Duration = Duration::from_mins(5);
/// How long a replaced object stays for whoever is copying the archive.
const GRACE: Duration = Duration::from_mins(10);

/// What the operator has set, and what suits the place.
#[derive(Clone, Copy, Debug)]
pub struct Policy {
    /// How long the archive keeps what the chat has erased.
    pub erase_after: Duration,
    /// How often the archive is verified.
    pub verify_every: Duration,
    /// How often the names and sizes of its objects are checked.
    pub list_every: Duration,
    /// If the files take more than this, each verification reads only a part of them.
    pub verify_bytes: u64,
}

impl Policy {
    /// How long a replaced object stays. It may hold erased texts, so this counts towards [`LATENESS`].
    pub(super) fn grace(&self) -> Duration {
        GRACE.min(self.erase_after / LATENESS / 4)
    }
}

#[derive(Default)]
pub(super) struct Schedule {
    /// Copying comes first, unless it is stuck.
    pub(super) may_begin: bool,
    /// When the last inspection began.
    began: WallTime,
    /// The same by the chat's clock.
    began_date: WallTime,
    /// When the next one is due that reads the files too.
    verification_due: WallTime,
    /// The verification that the next inspection continues.
    pub(super) interrupted: Option<Verification>,
    /// When the next one is due because of `doubt`. It is `None` while an inspection runs that can end that doubt.
    recheck_due: Option<WallTime>,
    /// The last entry that an inspection has replayed, and its time.
    covered: (Index, WallTime),
    next_erasure: Option<WallTime>,
    /// Whether the last inspection may have removed chunks whose deletion was not archived yet.
    has_read_ahead: bool,
    verified: Option<WallTime>,
    failures: u64,
    /// Why the archive does not count as whole.
    pub(super) doubt: Option<String>,
}

impl Schedule {
    pub(super) fn begin_again(&mut self) {
        *self = Self { verified: self.verified, doubt: self.doubt.take(), ..Self::default() };
    }

    pub(super) fn suspect(&mut self, why: impl Display) {
        self.doubt = Some(why.to_string());
        self.recheck_due.get_or_insert(WallTime::UNIX_EPOCH);
    }

    pub(super) fn is_verification_due(&self, now: WallTime) -> bool {
        now >= self.verification_due
    }

    /// A verification that is dated in the future would hide from an alert that no further one succeeds.
    pub(super) fn correct_dates(&mut self, chat_time: WallTime) {
        self.began_date = self.began_date.min(chat_time);
        if self.verified > Some(chat_time.plus(LONG_ABSENCE)) {
            self.verified = Some(chat_time);
        }
    }

    fn is_due(&self, policy: &Policy, now: WallTime, settled: WallTime, applied: Index) -> bool {
        let delay = policy.erase_after;
        let spacing = (delay / LATENESS).saturating_sub(policy.grace() * 2).max(Duration::from_millis(500));
        let oldest = self.next_erasure.or((applied > self.covered.0).then_some(self.covered.1));
        let may_erase =
            oldest.is_some_and(|time| settled >= time.plus(delay)) && now >= self.began.plus(spacing);
        self.may_begin && self.recheck_due.map_or(now >= self.verification_due || may_erase, |due| now >= due)
    }

    fn note_failure(&mut self, why: String, now: WallTime) {
        self.failures += 1;
        let rested = now.shifted(now.nanos_after(self.began).saturating_mul(RETRY_FACTOR));
        let due = rested.plus(Duration::from_secs(self.failures).min(LONGEST_PAUSE));
        self.recheck_due = Some(if self.failures == 1 { now } else { due });
        self.doubt = Some(why);
    }
}

impl Archiver {
    pub(super) fn inspection(&mut self) -> Option<Inspection> {
        let is_busy = self.chores.has_findings() && self.chores.failure.is_none();
        let must_follow_up = self.schedule.has_read_ahead && self.entries_behind() == 0;
        let settled = self.clock.settled;
        let is_due = must_follow_up || self.schedule.is_due(&self.policy, self.now, settled, self.applied);
        if is_busy || self.index() == 0 || !is_due {
            return None;
        }
        self.schedule.began = self.now;
        self.schedule.began_date = self.clock.chat;
        self.schedule.recheck_due = None;
        self.schedule.has_read_ahead = self.is_stuck;
        Some(Inspection {
            head: self.head.clone(),
            owed: self.files.indices(),
            suspects: self.inventory.suspects.clone(),
            verification: self.schedule.interrupted.take().or_else(|| self.due_verification()),
            erase_after: self.policy.erase_after,
            erase_before: settled.shifted(-WallTime::UNIX_EPOCH.plus(self.policy.erase_after).as_nanos()),
            reads_ahead: self.is_stuck,
        })
    }

    fn due_verification(&self) -> Option<Verification> {
        self.schedule.is_verification_due(self.now).then(|| Verification {
            began: self.now,
            bytes: self.policy.verify_bytes,
            round: self.now.as_micros() / (self.policy.verify_every.as_micros() as u64).max(1),
            read_through: 0,
        })
    }

    pub(super) fn inspected(&mut self, result: Result<Findings, Error>) {
        self.writer.must_check = true;
        let schedule = &mut self.schedule;
        let mut found = match result {
            Ok(found) => found,
            Err(error) => return schedule.note_failure(format!("it cannot be verified: {error}"), self.now),
        };
        // An inspection takes a piece for missing that was merged meanwhile.
        found.bad_pieces.retain(|piece, _| self.head.names(piece));
        if found.is_interrupted {
            schedule.interrupted = found.verification;
        } else if let Some(verification) = found.verification {
            schedule.verification_due = verification.began.plus(self.policy.verify_every);
        }
        schedule.covered = found.last;
        schedule.next_erasure = found.next_erasure;
        if let Some(doubt) = found.doubt() {
            schedule.note_failure(doubt, self.now);
        } else if schedule.recheck_due.is_none() && !found.is_interrupted {
            schedule.doubt = None;
            schedule.failures = 0;
            schedule.verified = Some(schedule.began_date);
            self.inventory.suspects.clear();
        }
        self.adopt(found);
    }

    /// When the last inspection began that found no damage.
    pub const fn verified(&self) -> Option<WallTime> {
        self.schedule.verified
    }
}
