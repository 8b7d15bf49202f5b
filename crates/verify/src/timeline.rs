use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use jiff::Timestamp;

use crate::evidence::{Moment, MomentKind};

/// The events of a drill, and the clock for all of its figures. Clones share the same timeline, from any thread.
#[derive(Clone, Debug)]
pub struct Timeline {
    began: Instant,
    started: Timestamp,
    moments: Arc<Mutex<Vec<Moment>>>,
}

impl Timeline {
    /// Starts the timeline now. Call this before anything else in a drill.
    pub fn start() -> Self {
        Self { began: Instant::now(), started: Timestamp::now(), moments: Arc::default() }
    }

    /// Returns the time since the start.
    pub fn now(&self) -> Duration {
        self.began.elapsed()
    }

    /// Returns the start by this machine's wall clock, in RFC 3339 and UTC.
    pub fn started(&self) -> String {
        format!("{:.3}", self.started)
    }

    /// Records an event, described in one line without a full stop. Returns the current time.
    pub fn mark(&self, what: MomentKind, text: impl Into<String>) -> Duration {
        // Read under the lock, so that moments are in order.
        let mut moments = self.lock();
        let at = self.now();
        moments.push(Moment { at_ms: milliseconds(at), what, text: text.into() });
        at
    }

    /// Returns all events so far, in order.
    pub fn moments(&self) -> Vec<Moment> {
        self.lock().clone()
    }

    /// Moves the clock forward, for tests.
    #[cfg(test)]
    pub(crate) fn pass(&mut self, span: Duration) {
        self.began -= span;
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Moment>> {
        self.moments.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Rounds down to whole milliseconds, as in reports.
pub(crate) fn milliseconds(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).unwrap_or(u64::MAX)
}
