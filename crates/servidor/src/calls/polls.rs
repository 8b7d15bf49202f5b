//! When a coordinator polls LiveKit, and when failures become a problem for the operator.

use std::time::Duration;

use papo_protocol::clock::Instant;

const BUSY_INTERVAL: Duration = Duration::from_secs(1);
/// Without calls, polls still find test calls, and show whether LiveKit runs.
const IDLE_INTERVAL: Duration = Duration::from_secs(3);
/// One slow answer, or a quick restart, needs no operator.
const FAILURES_IN_A_ROW: u32 = 3;

/// The polls since this servidor became the coordinator.
#[derive(Debug, Default)]
pub(super) struct Polls {
    last_start: Option<Instant>,
    rooms: usize,
    failures: u32,
}

impl Polls {
    /// Returns whether a poll starts now.
    pub(super) fn start_if_due(&mut self, now: Instant, has_calls: bool) -> bool {
        let is_busy = has_calls || self.rooms > 0 || self.failures > 0;
        let interval = if is_busy { BUSY_INTERVAL } else { IDLE_INTERVAL };
        let is_due = self.last_start.is_none_or(|start| now >= start + interval);
        if is_due {
            self.last_start = Some(now);
        }
        is_due
    }

    pub(super) const fn finish(&mut self, rooms: usize, has_failed: bool) {
        self.rooms = rooms;
        self.failures = if has_failed { self.failures.saturating_add(1) } else { 0 };
    }

    pub(super) const fn has_started(&self) -> bool {
        self.last_start.is_some()
    }

    pub(super) const fn is_failing(&self) -> bool {
        self.failures >= FAILURES_IN_A_ROW
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds_with_a_poll(has_calls: bool, rooms: usize, has_failed: bool) -> Vec<u64> {
        let mut polls = Polls::default();
        let mut seconds = Vec::new();
        for second in 0..4 {
            if polls.start_if_due(Instant::ZERO + Duration::from_secs(second), has_calls) {
                polls.finish(rooms, has_failed);
                seconds.push(second);
            }
        }
        seconds
    }

    #[test]
    fn a_new_coordinator_polls_at_once_and_slows_down_only_while_nothing_happens() {
        assert_eq!(seconds_with_a_poll(false, 0, false), [0, 3]);
        assert_eq!(seconds_with_a_poll(true, 0, false), [0, 1, 2, 3]);
        assert_eq!(seconds_with_a_poll(false, 1, false), [0, 1, 2, 3]);
        assert_eq!(seconds_with_a_poll(false, 0, true), [0, 1, 2, 3]);
    }

    #[test]
    fn only_three_failures_in_a_row_are_a_problem() {
        let mut polls = Polls::default();
        let problems = [true, true, false, true, true, true, false].map(|has_failed| {
            polls.finish(0, has_failed);
            polls.is_failing()
        });
        assert_eq!(problems, [false, false, false, false, false, true, false]);
    }
}
