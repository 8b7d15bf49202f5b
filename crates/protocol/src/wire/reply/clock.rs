//! What a servidor tells of the chat's clock.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::ClockState;

/// The effects of a wrong clock. Only the coordinator's count, and each is zero where it does not apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ClockStatus {
    /// The size of the step ahead that caused a wait.
    pub step_ms: u64,
    /// How much longer the work that the step made due waits.
    pub due_waits_ms: u64,
    /// How much longer erasing by age waits.
    pub erasing_waits_ms: u64,
    /// How far the timestamps of new messages are ahead of the machines' clocks.
    pub ahead_ms: u64,
}

impl From<ClockState> for ClockStatus {
    fn from(state: ClockState) -> Self {
        let millis = |span: Duration| u64::try_from(span.as_millis()).unwrap_or(u64::MAX);
        Self {
            step_ms: millis(state.step),
            due_waits_ms: millis(state.due_waits),
            erasing_waits_ms: millis(state.erasing_waits),
            ahead_ms: millis(state.ahead),
        }
    }
}
