use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Limit, Plan, QueryHandler, SyncTopics};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ConversationId, Refusal, Timeline};
use crate::clock::{WallTime, timestamp};
use crate::log::Index;

/// Reads everything that the asker missed, in private and in the channels they follow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Sync {
    /// The last index that the client has. Only records after it are returned.
    pub since: Index,
    /// When the client had everything up to `since`. If the log was restored from a backup later, this shows how much of it
    /// is still the same.
    #[serde(default, with = "timestamp::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub at: Option<WallTime>,
    /// The most records to return.
    #[serde(default)]
    pub limit: Limit,
}

impl QueryHandler for Sync {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for Sync {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        // Clients know channels by name. They must see one go before they get a later one, which may have the same name.
        // Every deletion counts, because the client may not know yet that the user had left that channel.
        let deletions =
            || chat.deletions_for(user).range(self.since..).copied().filter(|index| *index > self.since);
        let later = deletions().next().and_then(|first| chat.channels_of(user).find(|id| *id > first));
        let until = later.and_then(|later| deletions().take_while(|index| *index < later).last());
        let joined = chat.channels_of(user).filter(|id| until.is_none_or(|until| *id < until));
        let (mut timelines, channels): (Vec<_>, _) =
            joined.map(|id| (Timeline::Channel(id), chat.topic(ConversationId::Channel(id)))).unzip();
        timelines.push(Timeline::Inbox(user));
        let topics = SyncTopics { channels, inbox: chat.topic(ConversationId::User(user)), until };
        Ok(Plan::Since { timelines, topics, since: self.since, at: self.at, limit: self.limit.get() })
    }
}
