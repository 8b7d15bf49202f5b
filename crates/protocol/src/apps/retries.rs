use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;

/// An envelope that a bot has not acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EventRetry {
    /// The index of its event.
    pub index: Index,
    /// Tells it from the other envelopes of that index.
    pub part: u32,
    /// How often it may still be repeated. With 0 it is forgotten.
    pub left: u8,
}

impl EventRetry {
    /// The most that are kept for one bot. The oldest give way.
    pub const MAX_KEPT: usize = 1000;

    /// One envelope.
    pub const fn new(index: Index, part: u32, left: u8) -> Self {
        Self { index, part, left }
    }
}
