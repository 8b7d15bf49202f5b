use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Adds a piece to the journal of an answer that the asker, a bot, is streaming. A gateway sends this. All lengths are bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SyncStream {
    /// The index of the message.
    pub target: Index,
    /// 0 for the gateway that began the stream, or the number in a `join_stream`. Without it, only `state` is returned.
    pub writer: Option<u64>,
    /// The length of the writer's copy of the journal.
    pub known: usize,
    /// A section of that copy, for a coordinator that lacks it.
    pub copy: String,
    /// Where that section begins.
    pub copy_from: usize,
    /// What to add if the stream is open. It must differ from all other pieces, or it counts as a retry.
    pub piece: String,
    /// How much of the journal the writer has put into the message.
    pub written: usize,
    /// Whether the writer offers to put the rest there.
    pub wants_turn: bool,
    /// Whether the stream ends.
    pub close: bool,
}

impl SyncStream {
    /// The writer that has begun a stream.
    pub const FIRST_WRITER: u64 = 0;

    /// A writer must close a stream after this time, because the log forgets its writers.
    pub const LIFETIME: Duration = Duration::from_hours(1);

    /// The longest time between two pieces.
    pub const MAX_PAUSE: Duration = Duration::from_mins(5);
}

/// Whether a stream takes pieces.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum StreamState {
    /// The coordinator lacks the copy of some writer, or there is no such stream.
    #[default]
    Gathering,
    /// It takes pieces.
    Open,
    /// It has ended.
    Closed,
}

/// How far a stream has come.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StreamProgress {
    /// Whether it takes pieces.
    pub state: StreamState,
    /// The length of the coordinator's journal.
    pub length: usize,
    /// What follows the writer's copy.
    pub news: String,
    /// Whether the writer is to put the journal into the message now.
    pub has_turn: bool,
}

impl QueryHandler for SyncStream {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }
}
