use std::time::{self, Duration, SystemTime, UNIX_EPOCH};

use papo_protocol::clock::{Instant, Now, WallTime};

/// The clocks of this host, in the types of the core.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    start: time::Instant,
}

impl Clock {
    /// Starts the monotonic clock.
    #[must_use]
    pub fn start() -> Self {
        Self { start: time::Instant::now() }
    }

    /// Returns the monotonic and the wall-clock time.
    pub fn now(&self) -> Now {
        // Zero means "never" in acknowledgements of heartbeats.
        let instant = Instant::from_nanos(1) + self.start.elapsed();
        Now { instant, wall: wall_time() }
    }

    /// Returns the time since the start.
    pub fn elapsed(&self) -> Duration {
        self.start.elapsed()
    }
}

/// Returns the wall-clock time of this host. Times before 1970 become 1970.
pub fn wall_time() -> WallTime {
    WallTime::UNIX_EPOCH.plus(SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default())
}
