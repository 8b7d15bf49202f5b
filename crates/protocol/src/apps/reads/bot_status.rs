use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells whether a bot is connected in Socket Mode, and how far behind it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeBot {
    /// The bot, which the asker manages.
    pub bot: NameRef,
}

impl DescribeBot {
    /// The request.
    pub const fn new(bot: NameRef) -> Self {
        Self { bot }
    }
}

/// The connection and the backlog of a bot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct BotStatus {
    /// Whether the bot has ever used Socket Mode. Only then is a backlog kept for it.
    pub socket_mode: bool,
    /// Whether it is connected that way now.
    pub connected: bool,
    /// How many events wait for it.
    pub behind: u64,
    /// Whether counting has stopped early, so that there may be more.
    pub more: bool,
    /// When the oldest of them happened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub behind_since: Option<String>,
}

impl QueryHandler for DescribeBot {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: true,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        vec![(NameKind::User, &mut self.bot)]
    }
}
