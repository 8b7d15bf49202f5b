use std::time::Duration;

use serde::{Deserialize, Serialize};

/// How the timestamp of its entry relates to the wall clock, in nanoseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClockReading {
    /// How far the wall clock is ahead of the timestamp. While it is behind, timestamps run slower.
    pub offset: i64,
    /// How far the timestamps have just jumped ahead, without any time passing.
    pub jump: i64,
}

impl ClockReading {
    /// A reading with these values.
    pub const fn new(offset: i64, jump: i64) -> Self {
        Self { offset, jump }
    }
}

/// What an operator should know of the clock. Each span is zero where it does not apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClockState {
    /// The step ahead that has caused a wait.
    pub step: Duration,
    /// For how long the work that the step has made due still waits.
    pub due_waits: Duration,
    /// For how long erasing by age still waits.
    pub erasing_waits: Duration,
    /// How far new timestamps are ahead of the wall clock.
    pub ahead: Duration,
}
