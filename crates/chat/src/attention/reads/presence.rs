use papo_protocol::log::Index;
use papo_protocol::query::{Online, Presence, QueryReply, ReadMarker};
use papo_protocol::{ConversationId, Refusal};

use crate::attention::recent_marks::RecentMarker;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::List;
use crate::{ChatState, channels};

impl QueryRule for Presence {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let reply = self.since.map(|since| recent_signals(&asker, me, since)).unwrap_or_default();
        asker.live.change(|live| live.online.heartbeat(me, asker.now));
        let wanted: Vec<Index> = match &self.users {
            Some(names) => {
                names.iter().filter_map(|name| chat.accounts.user_names().find_listed(name.name()?)).collect()
            }
            None => chat.accounts.user_names().listed().collect(),
        };
        let shares_channel = |user| chat.channels.channels_of(me).any(|id| chat.channels.is_member(user, id));
        let online = wanted.into_iter().filter(|user| asker.live.online.is_online(*user, asker.now));
        let (mut visible, others): (Vec<_>, Vec<_>) =
            online.partition(|user| *user == me || shares_channel(*user));
        if others.is_empty() || chat.channels.is_guest(me) {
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
    let online = users.iter().map(|user| chat.accounts.user_names().display(*user).to_owned()).collect();
    QueryReply::Presence(Box::new(Online { online, ..reply }))
}

fn recent_signals(asker: &Asker<'_>, user: Index, since: Index) -> Online {
    let chat = asker.chat;
    // A coordinator knows nothing of its predecessor's signals, and may lack its last markers.
    let epoch_began = chat.timekeeping.logged_clock().epoch_began();
    let mut reply =
        Online { stale_before: Some(epoch_began), next: Some(chat.last_applied()), ..Online::default() };
    if let Some(recent) = asker.live.markers.recent_marks(user) {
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
        ConversationId::Channel(channel) => chat.channels.channel_names().is_listed(channel),
        ConversationId::User(user) => channels::is_partner(chat, user),
    };
    let (channel, with) = exists.then(|| channels::conversation_keys(chat, conversation))?;
    Some(ReadMarker { channel, with, thread, upto: marker.upto })
}
