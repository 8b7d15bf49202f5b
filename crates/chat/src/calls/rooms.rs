//! The names that rooms and participants have in LiveKit. They say all that a new coordinator needs to judge them.

use std::fmt;

use papo_protocol::SessionClaims;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use crate::{ChatState, channels, credentials};

/// What a room is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Room {
    /// The call of this message.
    Call(Index),
    /// The test call of this administrator.
    Test(Index),
}

/// One tab of one session. It lacks the session's end, because a call must go on under the same identity when that is extended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Identity {
    pub(super) user: Index,
    valid_from: Index,
    session: u64,
    tab: u32,
}

impl Identity {
    pub(super) const fn new(claims: &SessionClaims, tab: u32) -> Self {
        Self { user: claims.user, valid_from: claims.valid_from, session: claims.id, tab }
    }

    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut parts = text.splitn(4, '.');
        Some(Self {
            user: parts.next()?.parse().ok()?,
            valid_from: parts.next()?.parse().ok()?,
            session: parts.next()?.parse().ok()?,
            tab: parts.next()?.parse().ok()?,
        })
    }
}

impl fmt::Display for Identity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}.{}", self.user, self.valid_from, self.session, self.tab)
    }
}

/// How the names of this chat's rooms begin; `None` while the chat must leave LiveKit alone.
///
/// A restored chat has the prefix of its original. Once promoted, it closes the rooms that nobody supervises any more.
pub fn call_room_prefix(chat: &ChatState) -> Option<String> {
    chat.cluster
        .history_at(0)
        .filter(|_| !chat.cluster.is_rehearsal())
        .map(|cluster| format!("papo-{cluster}-"))
}

fn own_room_prefix(chat: &ChatState) -> Option<String> {
    Some(format!("{}{}-", call_room_prefix(chat)?, chat.cluster.history()?))
}

pub(super) fn room_name(chat: &ChatState, room: Room) -> Option<String> {
    let prefix = own_room_prefix(chat)?;
    Some(match room {
        Room::Call(message) => format!("{prefix}call-{message}"),
        Room::Test(user) => format!("{prefix}test-{user}"),
    })
}

pub(super) fn room_named(chat: &ChatState, name: &str) -> Option<Room> {
    match name.strip_prefix(&own_room_prefix(chat)?)?.split_once('-')? {
        ("call", message) => message.parse().ok().map(Room::Call),
        ("test", user) => user.parse().ok().map(Room::Test),
        _ => None,
    }
}

/// Whether that participant may enter the room, and stay in it.
pub(super) fn admits_to_room(chat: &ChatState, room: Room, identity: Identity, now: WallTime) -> bool {
    let Identity { user, valid_from, session: id, tab: _ } = identity;
    let has_access = match room {
        Room::Call(message) => {
            let conversation = chat.calls.running.get(&message).and_then(|call| call.conversation_of(user));
            conversation.is_some_and(|conversation| channels::may_join_call(chat, user, conversation))
        }
        Room::Test(owner) => owner == user && chat.accounts.administers(user),
    };
    // The list lacks a session of an earlier release until its use is logged.
    let until =
        credentials::device(chat, user, id).map_or(WallTime::from_nanos(i64::MAX), |device| device.until);
    has_access
        && credentials::is_session_valid(chat, &SessionClaims { user, valid_from, until, id }, now)
        && !credentials::is_session_barred(chat, user, id)
        && !chat.channels.has_guest_ended(user, now)
}
