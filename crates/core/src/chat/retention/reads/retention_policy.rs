use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

/// Tells at which age messages and their files are erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RetentionPolicy {}

/// The ages that are set. In a channel, the shorter of its own and the chat's applies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RetentionAges {
    /// The age for the whole chat, in days; 0 if it has none.
    pub days: u32,
    /// Whether the asker may set it.
    pub may_set: bool,
    /// The channels with an age of their own that the asker can see.
    pub channels: Vec<ChannelAge>,
}

/// The age that a channel has set for itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelAge {
    /// The first name of the channel.
    pub channel: String,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The age in days.
    pub days: u32,
}

impl QueryHandler for RetentionPolicy {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for RetentionPolicy {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let visible = chat
            .retention
            .channels()
            .filter(|(channel, _)| user == OPERATOR || chat.may_read(Some(user), *channel));
        let channels = visible.map(|(channel, days)| ChannelAge {
            channel: chat.channel_names().display(channel).to_owned(),
            title: chat.title(channel).map(str::to_owned),
            days,
        });
        Ok(Plan::Reply(QueryReply::RetentionPolicy(Box::new(RetentionAges {
            days: chat.retention_days(None).unwrap_or(0),
            may_set: chat.may_set_retention(user),
            channels: channels.collect(),
        }))))
    }
}
