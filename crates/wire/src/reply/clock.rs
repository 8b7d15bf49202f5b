//! What a servidor tells of the chat's clock.

use serde::{Deserialize, Serialize};

/// The effects of a wrong clock. Only the coordinator's count, and each is zero where it does not apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ClockStatus {
    /// The size of the step ahead that caused a wait.
    pub step_ms: u64,
    /// How much longer the work that the step made due waits.
    pub due_waits_ms: u64,
    /// How much longer erasing by age waits.
    pub erasing_waits_ms: u64,
    /// How far the timestamps of new messages are ahead of the machines' clocks.
    pub ahead_ms: u64,
    /// The wall time up to which erasing by age is safe, in nanoseconds since 1970. Archivers follow it.
    pub settled_ns: i64,
}
