use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::chronology::{Chronology, Written};
use super::messages::find::Stored;
use super::messages::show;
use crate::chat::query::{
    Asker, Audience, BadKey, Limit, PAGE_BYTES, Plan, PresentMessage, QueryHandler, QueryReply,
    conversation_names, require_conversation,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{ALL, List, Order, Tables};
use crate::chat::{Refusal, Timeline};
use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};

/// Reads the messages of a period in the order of their writing. After an import, that differs from the order of `messages`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessagesByTime {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// Only the replies to this message. Otherwise replies are left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// Only messages that were written at or after this time (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub oldest: Option<String>,
    /// Only messages that were written at or before this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latest: Option<String>,
    /// Whether the oldest come first, instead of the newest.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forwards: bool,
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of the messages of a period.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PeriodPage {
    /// In the order that was asked for. A deleted message is among them only while it has replies.
    pub messages: Vec<PresentMessage>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

impl QueryHandler for MessagesByTime {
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
        for (key, time) in [("oldest", &self.oldest), ("latest", &self.latest)] {
            if time.as_deref().is_some_and(|time| timestamp::parse(time).is_none()) {
                return Err(BadKey::Range(key));
            }
        }
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}

impl QueryRule for MessagesByTime {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let conversation = asker.conversation(self.channel.as_ref(), self.with.as_ref())?;
        let query = self.clone();
        let limit = self.limit.get();
        let read = move |tables: &dyn Tables| query.find(tables, Timeline::between(user, conversation));
        Ok(Plan::read(read, move |found, chat, find_mentions| {
            let found = found.filter(|_| chat.may_open(user, conversation)).ok_or(Refusal::NoSuchMessage)?;
            let mut page = PeriodPage::default();
            let mut bytes = 0;
            for message in found.iter().filter_map(|stored| show::detailed(chat, stored, find_mentions)) {
                bytes += show::size(&message);
                if let Some(last) = page.messages.last()
                    && (page.messages.len() == limit || bytes > PAGE_BYTES)
                {
                    page.next = Some(last.index);
                    break;
                }
                page.messages.push(message);
            }
            Ok(QueryReply::MessagesByTime(Box::new(page)))
        }))
    }
}

impl MessagesByTime {
    /// Finds one more than the limit. Returns `None` if `thread` or `after` is not of this conversation.
    fn find(&self, tables: &dyn Tables, timeline: Timeline) -> Option<Vec<Stored>> {
        let lists = [List::Timeline(timeline), List::Expired(timeline)];
        for named in self.thread.into_iter().chain(self.after) {
            lists.iter().find_map(|list| tables.get(*list, named.min(*ALL.end())))?;
        }
        let chronology =
            Chronology { tables, list: self.thread.map_or(List::Timeline(timeline), List::Thread) };
        let after = self.after.and_then(|index| chronology.written(index));
        // Readers get times only to the microsecond.
        let micros = |time: &Option<String>| Some(timestamp::parse(time.as_deref()?)?.as_micros());
        let period = micros(&self.oldest).unwrap_or(0)..=micros(&self.latest).unwrap_or(u64::MAX);
        let order = if self.forwards { Order::Ascending } else { Order::Descending };
        let has_begun = |message: Written| match order {
            Order::Ascending => {
                message.time.as_micros() >= *period.start() && after.is_none_or(|last| message > last)
            }
            Order::Descending => {
                message.time.as_micros() <= *period.end() && after.is_none_or(|last| message < last)
            }
        };
        let found = chronology
            .walk(order, has_begun)
            .take_while(|message| period.contains(&message.time.as_micros()))
            .filter_map(|message| Stored::load(tables, timeline, message.index));
        Some(found.take(self.limit.get() + 1).collect())
    }
}
