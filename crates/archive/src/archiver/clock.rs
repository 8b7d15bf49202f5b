//! The times that the archiver goes by. The date of its own machine is not among them.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::wire::archive::LogPage;

#[derive(Default)]
pub(super) struct Clock {
    /// The chat's time, which may jump in both directions.
    pub(super) chat: WallTime,
    /// The time that the chat vouches for. Only this one makes an erasure due.
    pub(super) settled: WallTime,
    /// The monotonic clock at the last page.
    uptime: Duration,
}

impl Clock {
    /// Returns the timers' time that follows `now`. It never goes back or stands still, and takes only settled steps.
    pub(super) fn advance(&mut self, now: WallTime, page: &LogPage, uptime: Duration) -> WallTime {
        let elapsed = uptime.saturating_sub(self.uptime);
        self.uptime = uptime;
        self.chat = page.time;
        // Another servidor may not have heard of a step yet.
        if page.is_current {
            self.settled = page.settled.unwrap_or(page.time);
        }
        // The monotonic clock alone would miss the time for which the machine has slept.
        now.plus(elapsed).max(self.settled)
    }
}
