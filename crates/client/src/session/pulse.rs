//! Detects a lost connection, and decides when to ask for missed messages.

use std::time::Duration;

use papo_protocol::clock::Instant;

use crate::Timing;

/// How soon to ask again after a page contained messages that should have been delivered, or after deliveries changed connections.
const SOON: Duration = Duration::from_millis(250);

/// The state of the connection.
#[derive(Debug)]
pub(super) struct Pulse {
    /// `None` until the first answer or timeout.
    connected: Option<bool>,
    /// Whether the application knows why requests are not served.
    explained: bool,
    /// Since when requests have been open without any answer.
    silent_since: Option<Instant>,
    /// When something was last delivered.
    delivered: Instant,
    /// When the session last caught up completely.
    synced: Instant,
    /// An early sync, which does not wait until deliveries stop.
    soon: Option<Instant>,
}

impl Pulse {
    pub(super) fn new() -> Self {
        Self {
            connected: None,
            explained: false,
            silent_since: None,
            delivered: Instant::ZERO,
            synced: Instant::ZERO,
            soon: None,
        }
    }

    /// Notes that a request was sent.
    pub(super) fn asked(&mut self, now: Instant) {
        self.silent_since.get_or_insert(now);
    }

    /// Notes an answer. `waiting` says whether other requests are still open. Returns whether the connection has just
    /// been established.
    pub(super) fn answered(&mut self, now: Instant, waiting: bool) -> bool {
        self.silent_since = waiting.then_some(now);
        self.connected.replace(true) != Some(true)
    }

    /// Notes an explanation for why requests are not served. Returns whether the application should receive it.
    pub(super) fn explained(&mut self) -> bool {
        self.connected == Some(false) && !std::mem::replace(&mut self.explained, true)
    }

    /// Notes that no request is open any more.
    pub(super) fn resigned(&mut self) {
        self.silent_since = None;
    }

    /// Returns whether the connection has just been lost.
    pub(super) fn check(&mut self, now: Instant, timing: &Timing) -> bool {
        let silent = self.silent_since.is_some_and(|since| now >= since + timing.lost);
        let is_news = silent && self.connected.replace(false) != Some(false);
        self.explained &= !is_news;
        is_news
    }

    pub(super) fn delivered(&mut self, now: Instant) {
        self.delivered = now;
    }

    pub(super) fn synced(&mut self, now: Instant) {
        self.synced = now;
    }

    /// Schedules a sync at once.
    pub(super) fn sync_now(&mut self, now: Instant) {
        self.soon = Some(now);
    }

    /// Schedules a sync after [`SOON`].
    pub(super) fn sync_soon(&mut self, now: Instant) {
        self.sync_by(now + SOON);
    }

    /// Schedules a sync at that time, unless one is due earlier.
    pub(super) fn sync_by(&mut self, at: Instant) {
        self.soon = Some(self.soon.map_or(at, |soon| soon.min(at)));
    }

    /// Notes that a sync begins.
    pub(super) fn syncing(&mut self) {
        self.soon = None;
    }

    /// When the next sync is due.
    pub(super) fn sync_at(&self, timing: &Timing) -> Instant {
        let quiet = self.delivered.max(self.synced) + timing.quiet;
        let regular = quiet.min(self.synced + timing.busy);
        self.soon.map_or(regular, |soon| soon.min(regular))
    }

    /// When [`Pulse::check`] may next return true.
    pub(super) fn lost_at(&self, timing: &Timing) -> Option<Instant> {
        let since = self.silent_since.filter(|_| self.connected != Some(false))?;
        Some(since + timing.lost)
    }
}
