//! The progress of a servidor that replays its own log, or copies that of the others.

use std::time::{Duration, Instant};

use papo_protocol::log::Index;
use papo_service::{Health, Meter, Progress};

/// The time between two log lines.
const LOG_EVERY: Duration = Duration::from_secs(5);
/// A replay looks at the clock once in so many entries.
const STRIDE: Index = 4096;

/// Measures and logs the way to an index.
#[derive(Debug)]
pub(crate) struct CatchUp {
    what: &'static str,
    meter: Meter,
    logged: Instant,
}

impl CatchUp {
    pub(crate) fn new(what: &'static str, now: Instant, applied: Index) -> Self {
        Self { what, meter: Meter::new("entries", applied), logged: now }
    }

    pub(crate) fn reached(&mut self, now: Instant, applied: Index, goal: Index) -> Progress {
        let progress = self.meter.read(applied, Some(goal));
        if now.duration_since(self.logged) >= LOG_EVERY {
            self.logged = now;
            tracing::info!(%progress, "{}", self.what);
        }
        progress
    }
}

/// Reports a replay at the start, in the log and as the reason for not being ready.
#[derive(Debug)]
pub(crate) struct Replay {
    health: Health,
    last: Index,
    /// It begins late, because a snapshot decides where the replay starts.
    catch_up: Option<CatchUp>,
}

impl Replay {
    pub(crate) const fn new(health: Health, last: Index) -> Self {
        Self { health, last, catch_up: None }
    }

    /// Call it for each entry.
    pub(crate) fn reached(&mut self, index: Index) {
        if index.is_multiple_of(STRIDE) {
            let now = Instant::now();
            let catch_up = self.catch_up.get_or_insert_with(|| CatchUp::new("replaying the log", now, index));
            let progress = catch_up.reached(now, index, self.last);
            self.health.set_not_ready(format!("it is replaying its log: {progress}"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replay_is_the_reason_for_not_being_ready() {
        let health = Health::new();
        let mut replay = Replay::new(health.clone(), 4 * STRIDE);
        (STRIDE + 1..=3 * STRIDE + 1).for_each(|index| replay.reached(index));
        let why = health.ready().expect_err("it has not finished");
        assert!(why.starts_with("it is replaying its log: 12288 of 16384 entries (75 %)"), "{why}");
    }
}
