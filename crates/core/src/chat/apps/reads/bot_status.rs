use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::bot_events::find::Search;
use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::clock::timestamp;
use crate::log::{NameKind, NameRef};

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

impl QueryRule for DescribeBot {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = self.bot.name().and_then(|name| chat.user_names().find_listed(name));
        let bot = bot.filter(|bot| asker.may_see(*bot)).ok_or(Refusal::NoSuchUser)?;
        if !chat.may_manage_bot(asker.user.unwrap_or(OPERATOR), bot) {
            return Err(Refusal::Denied);
        }
        let Some(position) = chat.position_of(bot) else {
            return Ok(Plan::Reply(QueryReply::DescribeBot(Box::default())));
        };
        let connected = asker.live.sockets.holder(bot, asker.now).is_some();
        let search = Search::of_everything(chat, bot, position, asker.time);
        Ok(Plan::read(
            move |tables| search.run(tables, usize::MAX),
            move |mut found, chat, _| {
                found.events.retain(|event| event.is_for(chat, bot));
                let behind_since = found.events.first().map(|event| timestamp::format(event.entry.time));
                let behind = found.events.len() as u64;
                let status =
                    BotStatus { socket_mode: true, connected, behind, more: found.more, behind_since };
                Ok(QueryReply::DescribeBot(Box::new(status)))
            },
        ))
    }
}
