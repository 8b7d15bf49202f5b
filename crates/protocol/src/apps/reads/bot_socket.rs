use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::EventRetry;
use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Reserves the events of the asker, a bot, for one connection and five seconds. A gateway sends this in Socket Mode.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LeaseSocket {
    /// A random number that stands for the connection.
    pub socket: u64,
    /// Whether the connection has ended, so that another one need not wait.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub release: bool,
    /// Whether the reply is to have `retries`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub with_retries: bool,
}

impl LeaseSocket {
    /// The request.
    pub const fn new(socket: u64, release: bool) -> Self {
        Self { socket, release, with_retries: false }
    }
}

/// What a connection of a bot may deliver.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SocketLease {
    /// Whether this connection gets the events.
    pub granted: bool,
    /// The index up to which the bot has heard everything. It is absent before the bot's first `listen`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<Index>,
    /// The envelopes up to there that a new connection must repeat.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub retries: Vec<EventRetry>,
}

impl QueryHandler for LeaseSocket {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: true,
        }
    }
}
