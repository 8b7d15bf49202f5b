use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::messages::find::{Stored, conversation_of, linked};
use super::messages::show;
use crate::chat::query::{
    Asker, Audience, BadKey, PAGE_BYTES, Plan, PresentMessage, QueryHandler, QueryReply,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{ALL, List, RowKind, Tables};
use crate::chat::{ConversationId, Refusal, Timeline};
use crate::log::Index;

/// Reads messages as they are now, by their indices or links, from any conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Lookup {
    /// Up to 50 indices. One that is not a message, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
    /// More targets, each named by its `link`, which is what follows `#/m/` in a message's address. They count towards the 50.
    /// A link without the digits before its dash names only a time, and finds up to eight messages of that microsecond.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<String>,
    /// A time in microseconds, whose place in the log a gateway wants to know. Records cannot tell: imported ones show other times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub before: Option<u64>,
}

impl Lookup {
    /// The most targets of one request.
    pub const MAX_TARGETS: usize = 50;

    /// Asks for the messages with these indices.
    pub const fn of(targets: Vec<Index>) -> Self {
        Self { targets, links: Vec::new(), before: None }
    }
}

/// The messages that were looked up, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LookupReply {
    /// Those that are shown. A deleted message is among them only while it has replies.
    pub messages: Vec<LookedUp>,
    /// Those that were deleted or have expired.
    pub removed: Vec<RemovedMessage>,
    /// The targets for which the reply had no room. Ask for them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rest: Vec<Index>,
    /// The last entry that was logged before the time in `before`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub last_before: Option<Index>,
}

impl LookupReply {
    /// The message with this index, if it is shown.
    pub fn message(&self, index: Index) -> Option<&LookedUp> {
        self.messages.iter().find(|found| found.message.index == index)
    }

    /// The message with this index, if it is no longer shown.
    pub fn removal(&self, index: Index) -> Option<&RemovedMessage> {
        self.removed.iter().find(|gone| gone.index == index)
    }
}

/// A message with its conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LookedUp {
    /// The message as it is now.
    #[serde(flatten)]
    pub message: PresentMessage,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The index of the last record of which it shows something, such as an edit, a reaction, a pin or a reply.
    pub revision: Index,
    /// If it is a reply: the other users who had taken part in its thread by then. Who has chosen to follow it, or not to,
    /// is private.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub followers: Vec<String>,
}

/// A message that is no longer shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RemovedMessage {
    /// Its index.
    pub index: Index,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
}

impl QueryHandler for Lookup {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        let key = if self.links.is_empty() { "targets" } else { "links" };
        if self.targets.len() + self.links.len() <= Self::MAX_TARGETS {
            Ok(())
        } else {
            Err(BadKey::Range(key))
        }
    }
}

impl QueryRule for Lookup {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, Self { targets, links, before }) = (asker.user()?, self.clone());
        let read = move |tables: &dyn Tables| -> (Vec<Found>, Option<Index>) {
            let linked = links.iter().flat_map(|link| match link.strip_prefix('-') {
                Some(time) => written_at(tables, time),
                None => linked(tables, link).map(|entry| entry.index).into_iter().collect(),
            });
            let found = targets.into_iter().chain(linked).filter_map(|index| find(tables, user, index));
            (found.collect(), before.map(|micros| first_since(tables, micros) - 1))
        };
        Ok(Plan::read(read, move |(found, last_before), chat, find_mentions| {
            let (mut reply, mut bytes) = (LookupReply { last_before, ..LookupReply::default() }, 0);
            for Found { index, conversation, shown, followers } in found {
                if !chat.may_open(user, conversation) {
                    continue;
                }
                let (channel, with) = chat.conversation_keys(conversation);
                let message = shown.as_ref().and_then(|stored| show::detailed(chat, stored, find_mentions));
                let Some((message, stored)) = message.zip(shown) else {
                    reply.removed.push(RemovedMessage { index, channel, with });
                    continue;
                };
                let followers: Vec<_> =
                    followers.iter().map(|id| chat.user_names().display(*id).to_owned()).collect();
                bytes += show::size(&message) + followers.iter().map(|name| name.len() + 3).sum::<usize>();
                if bytes > PAGE_BYTES && !reply.messages.is_empty() {
                    reply.rest.push(index);
                } else {
                    reply.messages.push(LookedUp {
                        message,
                        channel,
                        with,
                        revision: stored.shown_revision(),
                        followers,
                    });
                }
            }
            Ok(QueryReply::Lookup(Box::new(reply)))
        }))
    }
}

/// The entries of a time, given as hexadecimal microseconds. Only imported ones and those of earlier releases may share a time.
fn written_at(tables: &dyn Tables, time: &str) -> Vec<Index> {
    const MOST: usize = 8;
    let Some(micros) = u64::from_str_radix(time, 16).ok().filter(|it| ALL.contains(it)) else {
        return Vec::new();
    };
    let is_then = |index: &Index| tables.entry(*index).is_some_and(|entry| entry.time.as_micros() == micros);
    let logged = (first_since(tables, micros)..=tables.applied()).take_while(is_then);
    tables.all(List::Imported(micros)).into_iter().map(|row| row.index).chain(logged).take(MOST).collect()
}

/// The first index that was not logged before a time.
pub(in crate::chat) fn first_since(tables: &dyn Tables, micros: u64) -> Index {
    let (mut low, mut high) = (1, tables.applied() + 1);
    while low < high {
        let middle = low.midpoint(high);
        if tables.entry(middle).is_some_and(|entry| entry.time.as_micros() < micros) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

struct Found {
    index: Index,
    conversation: ConversationId,
    shown: Option<Stored>,
    followers: Vec<Index>,
}

fn find(tables: &dyn Tables, user: Index, index: Index) -> Option<Found> {
    let entry = tables.entry(Some(index).filter(|index| ALL.contains(index))?)?;
    let thread = entry.payload.operation()?.extensions()?.reply_to;
    let conversation = conversation_of(&entry, user)?;
    let timeline = Timeline::between(user, conversation);
    // The log also holds messages that were refused.
    tables.get(List::Timeline(timeline), index).or_else(|| tables.get(List::Expired(timeline), index))?;
    let row = tables.get(thread.map_or(List::Timeline(timeline), List::Thread), index);
    let shown = row
        .filter(|value| RowKind::of(*value).is_shown())
        .and_then(|_| Stored::load(tables, timeline, index));
    let mut followers = thread.map(|root| tables.all(List::Followers(root))).unwrap_or_default();
    followers.retain(|row| row.value <= index && row.index != entry.author.id(index));
    Some(Found {
        index,
        conversation,
        shown,
        followers: followers.into_iter().map(|row| row.index).collect(),
    })
}
