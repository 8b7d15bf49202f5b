//! Carries out retention: the coordinator reads what has expired, logs its erasure, and pauses.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_chat::replica::RequestToken;
use papo_chat::{Live, SweepReadDone, Sweeper};
use papo_protocol::Timeline;
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::Payload;
use prometheus_client::metrics::counter::Counter;

use crate::lookup::OwnRead;
use crate::submitter::Context;

/// How often the state is asked whether anything is due, and the longest pause after a step.
const IDLE: Duration = Duration::from_secs(1);
/// After each step it pauses this many times as long as the step took, which leaves the disks to messages.
const PAUSE_FACTOR: u32 = 2;
/// The shortest time between two signals to a conversation.
const SIGNAL_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Default)]
pub(crate) struct Retention {
    sweeper: Sweeper,
    step: Option<Step>,
    /// When the next step may begin, or the present one is given up.
    next_step: Instant,
    /// The conversations that have lost messages since the last signals, and before which time.
    unannounced: BTreeMap<Timeline, WallTime>,
    next_signals: Instant,
    /// How many entries it has erased.
    expired: Counter,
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

impl Retention {
    pub(super) fn new(expired: Counter) -> Self {
        Self { expired, ..Self::default() }
    }

    /// When it must be kept up for the next step.
    pub(crate) const fn next_step(&self) -> Instant {
        self.next_step
    }

    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>, live: &mut Live) {
        let chat = cx.replica.chat();
        if !self.unannounced.is_empty() && cx.now.instant >= self.next_signals {
            self.next_signals = cx.now.instant + SIGNAL_INTERVAL;
            for (timeline, before) in std::mem::take(&mut self.unannounced) {
                live.announce_expiry(chat, timeline, before);
            }
        }
        if cx.now.instant < self.next_step {
            return;
        }
        self.next_step = cx.now.instant + IDLE;
        if self.step.take().is_some() || !cx.replica.coordinates() {
            self.sweeper = Sweeper::default();
        } else if let Some(read) = self.sweeper.next(chat, cx.now.instant, cx.replica.erasing_time(cx.now)) {
            let token = cx.read(OwnRead::Sweep(read));
            self.step = Some(Step { token, began: cx.now.instant, count: 0, conversations: Vec::new() });
            self.next_step = cx.deadline();
        }
    }

    /// Logs the erasure of what a read has found.
    pub(super) fn found(&mut self, cx: &mut Context<'_>, token: RequestToken, found: SweepReadDone) {
        let Some(step) = self.step.take_if(|step| step.token == token) else { return };
        let Some(expiry) = self.sweeper.read(cx.replica.chat(), found) else {
            return self.end_step(cx.now, &step);
        };
        let conversations =
            expiry.conversations.iter().map(|(timeline, _)| (*timeline, expiry.before)).collect();
        let count = expiry.entries().count();
        let token = cx.write(None, Payload::Expire(Box::new(expiry)));
        self.step = Some(Step { token, count, conversations, ..step });
    }

    /// Notes that the core has answered a write, which may be such an erasure. What has failed is found again.
    pub(super) fn decided(&mut self, now: Now, token: RequestToken, is_done: bool) {
        let Some(step) = self.step.take_if(|step| step.token == token) else { return };
        if is_done {
            self.end_step(now, &step);
            self.expired.inc_by(step.count as u64);
            self.unannounced.extend(step.conversations);
        } else {
            (self.sweeper, self.next_step) = (Sweeper::default(), now.instant + IDLE);
        }
    }

    fn end_step(&mut self, now: Now, step: &Step) {
        self.next_step = now.instant + (now.instant.duration_since(step.began) * PAUSE_FACTOR).min(IDLE);
    }
}
