use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the running calls in the conversations that the asker may read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListCalls {}

/// The running calls.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CallList {
    /// Whether this chat has calls.
    pub available: bool,
    /// Whether the server that carries them has answered the coordinator's last request.
    pub reachable: bool,
    /// The calls, oldest first.
    pub calls: Vec<CallInfo>,
}

/// A running call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CallInfo {
    /// The index of the message that has started it.
    pub call: Index,
    /// The channel, if it is in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// Who has started it.
    pub user: String,
    /// When it started.
    pub started: String,
    /// Who is in it.
    pub users: Vec<String>,
    /// For whom it rings now.
    pub ringing: Vec<String>,
}

impl QueryHandler for ListCalls {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }
}
