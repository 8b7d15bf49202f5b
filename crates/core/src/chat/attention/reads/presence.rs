use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::attention::recent_marks::RecentMarker;
use crate::chat::query::{Asker, Audience, BadKey, PAGE_ITEMS, Plan, QueryHandler, QueryReply, Spelling};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::List;
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Notes that the asker is online, and finds who else is, among those who share a channel or a private conversation with them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Presence {
    /// The users to look for, at most 200; everybody if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub users: Option<Vec<NameRef>>,
    /// The `next` of the answer before, or an index that the asker knew before they asked `unread`. With it, the answer repeats what
    /// signals have said about the asker's unread counts, since signals may be lost. In `full_presence`, the default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Index>,
}

/// Who is online, and what has happened to the asker's unread counts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Online {
    /// The names of those who are online.
    pub online: Vec<String>,
    /// The markers that the asker has set since the given index, on any device. The next answer may have them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub markers: Vec<ReadMarker>,
    /// Whether there were more markers than these. Only `unread` reflects them all.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub incomplete: bool,
    /// An answer to `unread` with a lower index may be wrong, because marks, preferences or the coordinator have changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stale_before: Option<Index>,
    /// The `since` of the next request, if this one had that key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// How far the asker has read in a conversation or a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ReadMarker {
    /// The channel, if it is in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The root of the thread, if only that was read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// The last index that was read.
    pub upto: Index,
}

impl QueryHandler for Presence {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn use_defaults_of(&mut self, name: Spelling) {
        self.since = self.since.or((name == Spelling::Alias).then_some(0));
    }

    fn spelling(&self) -> Spelling {
        if self.since.is_some() { Spelling::Alias } else { Spelling::Name }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.users.iter_mut().flatten().map(|user| (NameKind::User, user)).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let is_too_long = self.users.as_ref().is_some_and(|users| users.len() > PAGE_ITEMS);
        if is_too_long { Err(BadKey::Range("users")) } else { Ok(()) }
    }
}

impl QueryRule for Presence {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let reply = self.since.map(|since| recent_signals(&asker, me, since)).unwrap_or_default();
        asker.live.change(|live| live.heartbeat(me, asker.now));
        let wanted: Vec<Index> = match &self.users {
            Some(names) => {
                names.iter().filter_map(|name| chat.user_names().find_listed(name.name()?)).collect()
            }
            None => chat.user_names().listed().collect(),
        };
        let shares_channel = |user| chat.channels_of(me).any(|id| chat.is_member(user, id));
        let online = wanted.into_iter().filter(|user| asker.live.is_online(*user, asker.now));
        let (mut visible, others): (Vec<_>, Vec<_>) =
            online.partition(|user| *user == me || shares_channel(*user));
        if others.is_empty() || chat.is_guest(me) {
            return Ok(Plan::Reply(with_online(reply, chat, &visible)));
        }
        Ok(Plan::read(
            move |tables| {
                visible.extend(
                    others.into_iter().filter(|user| tables.get(List::Partners(me), *user).is_some()),
                );
                visible
            },
            |visible, chat, _| Ok(with_online(reply, chat, &visible)),
        ))
    }
}

fn with_online(reply: Online, chat: &ChatState, users: &[Index]) -> QueryReply {
    let online = users.iter().map(|user| chat.user_names().display(*user).to_owned()).collect();
    QueryReply::Presence(Box::new(Online { online, ..reply }))
}

fn recent_signals(asker: &Asker<'_>, user: Index, since: Index) -> Online {
    let chat = asker.chat;
    // A coordinator knows nothing of its predecessor's signals, and may lack its last markers.
    let epoch_began = chat.logged_clock().epoch_began();
    let mut reply =
        Online { stale_before: Some(epoch_began), next: Some(chat.last_applied()), ..Online::default() };
    if let Some(recent) = asker.live.recent_marks(user) {
        reply.markers = recent.markers_since(since).filter_map(|marker| describe(chat, marker)).collect();
        reply.incomplete = recent.has_dropped_since(since);
        reply.stale_before = Some(epoch_began.max(recent.changed));
    }
    reply
}

/// Returns `None` if the marker's conversation is gone.
fn describe(chat: &ChatState, marker: &RecentMarker) -> Option<ReadMarker> {
    let (conversation, thread) = marker.place;
    let exists = match conversation {
        ConversationId::Channel(channel) => chat.channel_names().is_listed(channel),
        ConversationId::User(user) => chat.is_partner(user),
    };
    let (channel, with) = exists.then(|| chat.conversation_keys(conversation))?;
    Some(ReadMarker { channel, with, thread, upto: marker.upto })
}
