use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::log::Index;

/// Reserves the events of the asker, a bot, for one connection and five seconds. A gateway sends this in Socket Mode.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct LeaseSocket {
    /// A random number that stands for the connection.
    pub socket: u64,
    /// Whether the connection has ended, so that another one need not wait.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub release: bool,
}

impl LeaseSocket {
    /// The request.
    pub const fn new(socket: u64, release: bool) -> Self {
        Self { socket, release }
    }
}

/// What a connection of a bot may deliver.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct SocketLease {
    /// Whether this connection gets the events.
    pub granted: bool,
    /// The index up to which the bot has heard everything. It is absent before the bot's first `listen`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<Index>,
}

impl QueryHandler for LeaseSocket {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let bot = asker.chat.require_bot(asker.user()?)?;
        if self.release {
            asker.live.change(|live| live.sockets.release(bot, self.socket, asker.now));
        }
        let granted =
            !self.release && asker.live.change(|live| live.sockets.lease(bot, self.socket, asker.now));
        let lease = SocketLease { granted, position: asker.chat.position_of(bot) };
        Ok(Plan::Reply(QueryReply::LeaseSocket(Box::new(lease))))
    }
}
