//! Checks, a little at a time, the entries that a start has skipped.
//!
//! SQLite's own integrity check runs only at a start without a snapshot. In the background, that long read would keep erased texts in the
//! WAL.

use std::time::{Duration, Instant};

use papo_protocol::log::Index;

use crate::error::ReadError;
use crate::log::LogReader;

/// How many entries are read at once. A long read would keep erased texts in the WAL.
const STEP: usize = 1024;
/// The pause after a step is this many times as long as the step took.
const PAUSE_FACTOR: u32 = 19;

#[derive(Debug)]
pub(super) struct Check {
    next: Index,
    last: Index,
    due: Instant,
}

impl Check {
    pub(super) fn up_to(last: Index) -> Self {
        Self { next: 1, last, due: Instant::now() }
    }

    /// The time until the next step; `None` if all is checked.
    pub(super) fn pause(&self) -> Option<Duration> {
        (self.next <= self.last).then(|| self.due.saturating_duration_since(Instant::now()))
    }

    pub(super) fn step(&mut self, log: &LogReader) -> Result<(), ReadError> {
        let began = Instant::now();
        log.scan_some(self.next, STEP, drop)?;
        self.next += STEP as Index;
        self.due = Instant::now() + began.elapsed() * PAUSE_FACTOR;
        if self.next > self.last {
            tracing::info!(entries = self.last, "the log before the snapshot is intact");
        }
        Ok(())
    }
}
