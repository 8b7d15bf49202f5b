use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::chronology::{Chronology, Written};
use crate::chat::query::{
    Asker, Audience, BadKey, Plan, QueryHandler, QueryReply, conversation_names, require_conversation,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{ALL, List, Order, Tables};
use crate::chat::{Record, Refusal, Timeline};
use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};

/// Finds the message at which a time begins in a conversation. Replies count only if the conversation shows them too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageAt {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// Finds the earliest message that was written at or after this time (RFC 3339), or the newest if there is none.
    /// Without this key, it finds the message with which the conversation begins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

/// The message that was found. All keys are absent if the conversation has no message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundMessage {
    /// Its index, for the key `around` of `messages`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub found: Option<Index>,
    /// Its link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// When it was written. The `timestamp` of a reply is the time of that reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub written: Option<String>,
}

impl QueryHandler for MessageAt {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        conversation_names(&mut self.channel, &mut self.with)
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.at.as_deref().is_some_and(|at| timestamp::parse(at).is_none()) {
            return Err(BadKey::Range("at"));
        }
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}

impl QueryRule for MessageAt {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let conversation = asker.conversation(self.channel.as_ref(), self.with.as_ref())?;
        let at = self.at.as_deref().and_then(timestamp::parse);
        let read = move |tables: &dyn Tables| {
            let chronology =
                Chronology { tables, list: List::Timeline(Timeline::between(user, conversation)) };
            let Some(time) = at else { return chronology.first(0..*ALL.end(), Order::Ascending) };
            let since = chronology.walk(Order::Ascending, |message| message.time >= time).next();
            since.or_else(|| chronology.walk(Order::Descending, |_| true).next())
        };
        Ok(Plan::read(read, |found: Option<Written>, _, _| {
            let reply = FoundMessage {
                found: found.map(|message| message.index),
                link: found.map(|message| Record::link_at(message.time, message.clock)),
                written: found.map(|message| timestamp::format(message.time)),
            };
            Ok(QueryReply::MessageAt(Box::new(reply)))
        }))
    }
}
