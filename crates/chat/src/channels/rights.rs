//! What a person may do in a conversation, so that clients need no rules of their own.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Rights};

use crate::{ChatState, channels};

/// What `user` may do in a conversation that they may read.
pub fn rights(chat: &ChatState, user: Index, conversation: ConversationId) -> Rights {
    let takes_part = |channel| !channels::is_banned(chat, user, channel);
    let (writes, channel, moderates, manages, is_archived) = match conversation {
        ConversationId::User(other) => {
            (chat.channels.require_reach(user, other).is_ok(), None, false, false, false)
        }
        ConversationId::Channel(channel) => {
            let (takes_part, is_archived) = (takes_part(channel), chat.channels.is_archived(channel));
            let moderates = channels::may_moderate(chat, user, channel);
            (takes_part && !is_archived, Some(channel), moderates, moderates && takes_part, is_archived)
        }
    };
    let replies = writes
        && !matches!(conversation, ConversationId::User(other) if channels::is_deleted_partner(chat, other));
    let is_poster = channel.is_none_or(|channel| channels::may_post(chat, user, channel));
    let allowed = |rights: &[(&str, bool)]| {
        let allowed = rights.iter().filter(|(_, is_allowed)| *is_allowed);
        allowed.map(|(name, _)| (*name).to_owned()).collect()
    };
    let on_message = |may_edit, may_delete| {
        allowed(&[
            ("edit", may_edit),
            ("delete", may_delete),
            ("react", writes),
            ("pin", writes && is_poster),
            ("reply", replies),
        ])
    };
    let joins_calls = may_join_call(chat, user, conversation);
    let here = allowed(&[
        ("post", replies && is_poster),
        ("subject", writes && is_poster && channel.is_some()),
        (
            "invite",
            channel.is_some_and(|channel| takes_part(channel) && channels::may_invite(chat, user, channel)),
        ),
        ("remove", manages),
        ("rename", manages),
        ("archive", manages && !is_archived),
        ("unarchive", manages && is_archived),
        ("transfer", manages),
        ("delete_channel", manages),
        ("retention", manages),
        ("handle", manages),
        ("tie", manages && channel.is_some_and(|channel| channels::may_tie(chat, user, channel))),
        ("untie", manages),
        ("hook", manages && !is_archived),
        (
            "default_channel",
            writes && channel.is_some_and(|channel| channels::may_set_default(chat, user, channel)),
        ),
        ("call", joins_calls && is_poster),
        ("join_call", joins_calls),
    ]);
    let departed = allowed(&[("delete", channels::inherits_messages(chat, conversation))]);
    let is_last_member = channel.is_some_and(|channel| channels::is_last_member(chat, user, channel));
    let (own, others) = (on_message(writes, true), on_message(false, moderates));
    Rights { own, others, departed, here, is_last_member }
}

/// **The one rule for who may be in the call of a conversation**: a person who may reply there.
pub(crate) fn may_join_call(chat: &ChatState, user: Index, conversation: ConversationId) -> bool {
    let may_reply = match conversation {
        ConversationId::Channel(channel) => {
            !channels::is_banned(chat, user, channel) && !chat.channels.is_archived(channel)
        }
        ConversationId::User(other) => {
            other != user && can_talk(chat, other) && chat.channels.require_reach(user, other).is_ok()
        }
    };
    may_reply && can_talk(chat, user) && channels::may_open(chat, user, conversation)
}

pub(crate) fn can_talk(chat: &ChatState, user: Index) -> bool {
    chat.accounts.user_names().is_listed(user)
        && !chat.accounts.is_bot(user)
        && !chat.accounts.is_removed(user)
}
