//! Carries out retention: the coordinator reads what has expired, logs its erasure, and pauses.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_core::chat::{SweepReadDone, Sweeper, Timeline};
use papo_core::clock::{Instant, Now, WallTime};
use papo_core::log::Payload;
use papo_core::replica::{Replica, RequestToken};

use super::ClientRequests;
use super::direct::PATIENCE;
use super::lookup::{Lookup, Read};

/// How often the state is asked whether anything is due, and the longest pause after a step.
const IDLE: Duration = Duration::from_secs(1);
/// After each step it pauses this many times as long as the step took, which leaves the disks to messages.
const PAUSE_FACTOR: u32 = 2;
/// The shortest time between two signals to a conversation.
const SIGNAL_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Default)]
pub(super) struct Expiring {
    sweeper: Sweeper,
    step: Option<Step>,
    /// When the next step may begin, or the present one is given up.
    next_step: Instant,
    /// The conversations that have lost messages since the last signals, and before which time.
    unannounced: BTreeMap<Timeline, WallTime>,
    next_signals: Instant,
}

/// A read, and the write that follows from it.
#[derive(Debug)]
struct Step {
    token: RequestToken,
    began: Instant,
    /// What the write erases: how many entries, and where.
    count: usize,
    conversations: Vec<(Timeline, WallTime)>,
}

impl Expiring {
    fn end_step(&mut self, now: Now, step: &Step) {
        self.next_step = now.instant + (now.instant.duration_since(step.began) * PAUSE_FACTOR).min(IDLE);
    }
}

impl<B> ClientRequests<B> {
    /// When [`ClientRequests::keep_up`] must be called for the next step.
    pub(crate) const fn next_expiry_at(&self) -> Instant {
        self.expiry.next_step
    }

    pub(super) fn keep_up_expiry(&mut self, now: Now, replica: &Replica) {
        let (expiring, chat) = (&mut self.expiry, replica.chat());
        if !expiring.unannounced.is_empty() && now.instant >= expiring.next_signals {
            expiring.next_signals = now.instant + SIGNAL_INTERVAL;
            for (timeline, before) in std::mem::take(&mut expiring.unannounced) {
                self.live.announce_expiry(chat, timeline, before);
            }
        }
        if now.instant < expiring.next_step {
            return;
        }
        expiring.next_step = now.instant + IDLE;
        if expiring.step.take().is_some() || !replica.coordinates() {
            expiring.sweeper = Sweeper::default();
        } else if let Some(read) = expiring.sweeper.next(chat, now.instant, replica.erasing_time(now)) {
            let (token, deadline) = (self.token(), now.instant + PATIENCE);
            self.expiry.step = Some(Step { token, began: now.instant, count: 0, conversations: Vec::new() });
            self.expiry.next_step = deadline;
            self.reads.add(deadline, Lookup { token, read: Read::Sweep(read) });
        }
    }

    /// Logs the erasure of what a read has found.
    pub(super) fn expire(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        found: SweepReadDone,
    ) {
        let Some(step) = self.expiry.step.take_if(|step| step.token == token) else { return };
        let Some(expiry) = self.expiry.sweeper.read(replica.chat(), found) else {
            return self.expiry.end_step(now, &step);
        };
        let conversations =
            expiry.conversations.iter().map(|(timeline, _)| (*timeline, expiry.before)).collect();
        let count = expiry.entries().count();
        let token = self.submit(now, replica, None, Payload::Expire(Box::new(expiry)));
        self.expiry.step = Some(Step { token, count, conversations, ..step });
    }

    /// Notes that the core has answered a write, which may be such an erasure. What has failed is found again.
    pub(super) fn expiry_decided(&mut self, now: Now, token: RequestToken, is_done: bool) {
        let expiring = &mut self.expiry;
        let Some(step) = expiring.step.take_if(|step| step.token == token) else { return };
        if is_done {
            expiring.end_step(now, &step);
            self.metrics.expired.inc_by(step.count as u64);
            expiring.unannounced.extend(step.conversations);
        } else {
            (expiring.sweeper, expiring.next_step) = (Sweeper::default(), now.instant + IDLE);
        }
    }
}
