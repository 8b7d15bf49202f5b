//! Handles such as `@designers`, which call the members of a channel.
//!
//! A handle has no account, but shares their table of names. So no person can take its name, and a message records it among its mentions
//! like any other name. Only the views learn whom it has called: a record stays small, and reveals no member of a private channel.
//!
//! **Keeps** the channel of each handle, also of those that were renamed or removed, and who has set it.

mod former;
pub(super) mod operations;
pub(super) mod reads;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::ConversationId;
use papo_protocol::log::{ErasableData, Index, Name};
use papo_protocol::operation::{Mentions, SetHandle};
use serde::{Deserialize, Serialize};

use crate::ending::Ending;
use crate::pairs::Pairs;
use crate::views::Change;
use crate::{ChatState, HandleMention};

pub(crate) use self::former::*;

pub(crate) const MAX_HANDLES: usize = SetHandle::MAX_HANDLES;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handles {
    channels: BTreeMap<Index, Index>,
    authors: BTreeMap<Index, Index>,
    /// The channels of the handles whose names are erased. Messages still mention those.
    former: BTreeMap<Index, Index>,
    former_by_channel: Pairs,
}

/// The id of the handle with this name, if the author may use it.
pub fn find_handle(chat: &ChatState, author: Index, name: &Name) -> Option<Index> {
    let handle = chat.accounts.user_names().find(name)?;
    may_use_handle(chat, author, chat.handles.channel_of_handle(handle)?).then_some(handle)
}

impl Handles {
    /// The channel whose members a handle calls.
    pub fn channel_of_handle(&self, handle: Index) -> Option<Index> {
        self.channels.get(&handle).copied()
    }

    /// The channel that had a handle which was renamed or removed.
    pub fn channel_of_former_handle(&self, handle: Index) -> Option<Index> {
        self.former.get(&handle).copied()
    }

    pub(crate) fn handle_of(&self, channel: Index) -> Option<Index> {
        self.channels.iter().find_map(|(handle, its)| (*its == channel).then_some(*handle))
    }
}

/// Colleagues can call a team whose channel is private. A guest knows of no channels but their own.
fn may_use_handle(chat: &ChatState, user: Index, channel: Index) -> bool {
    !chat.channels.is_guest(user) || chat.channels.is_member(user, channel)
}

/// The name under which a person or a handle is mentioned today, if there still is one. A renamed handle has another id.
pub(crate) fn present_id(chat: &ChatState, id: Index) -> Option<Index> {
    match chat.handles.channel_of_former_handle(id) {
        Some(channel) => chat.handles.handle_of(channel),
        None => (chat.accounts.is_handle(id) || chat.accounts.user_names().is_listed(id)).then_some(id),
    }
}

/// The handles that the user may mention, each with its channel.
pub(crate) fn usable_handles(chat: &ChatState, user: Index) -> impl Iterator<Item = (Index, Index)> {
    let all = chat.handles.channels.iter().map(|(handle, channel)| (*handle, *channel));
    all.filter(move |(_, channel)| may_use_handle(chat, user, *channel))
}

/// The handles that call the user, and the newest of those that their channels had before.
pub(crate) fn handles_of(chat: &ChatState, user: Index) -> impl Iterator<Item = Index> {
    let joined =
        move |(handle, channel): (&Index, &Index)| chat.channels.is_member(user, *channel).then_some(*handle);
    let newest = |channel| chat.handles.former_by_channel.of(channel).rev().take(MAX_HANDLES);
    let former: BTreeSet<_> = chat.channels.channels_of(user).flat_map(newest).collect();
    let former = former.into_iter().rev().take(MAX_HANDLES);
    chat.handles.channels.iter().filter_map(joined).chain(former)
}

/// Whom the handles among the mentions call in a conversation. As with a name, nobody is called into a channel that they are not in.
pub(crate) fn handle_mentions(
    chat: &ChatState,
    mentions: &Mentions,
    conversation: ConversationId,
) -> Vec<HandleMention> {
    let taking_part = |team: Index| -> Vec<Index> {
        match conversation {
            ConversationId::Channel(channel) => {
                chat.channels.memberships.common_members(team, channel).collect()
            }
            ConversationId::User(user) => {
                chat.channels.is_member(user, team).then_some(user).into_iter().collect()
            }
        }
    };
    let mention = |handle| {
        let former = chat
            .handles
            .channel_of_former_handle(handle)
            .filter(|_| chat.cluster.rules().keeps_former_handles());
        let users = taking_part(chat.handles.channel_of_handle(handle).or(former)?);
        Some(HandleMention { handle, users })
    };
    mentions.0.iter().filter_map(|name| mention(name.id(0))).collect()
}

/// Erases the handle of a channel, if it has one, and frees that name.
fn remove_handle(chat: &mut ChatState, channel: Index, index: Index) {
    let Some(handle) = chat.handles.handle_of(channel) else { return };
    chat.handles.channels.remove(&handle);
    chat.handles.authors.remove(&handle);
    chat.handles.former.insert(handle, channel);
    chat.handles.former_by_channel.insert(channel, handle);
    // The name is in a field of the entry that made the handle, as that of a channel would be.
    chat.erasures.push(ErasableData::ChannelName(handle));
    chat.accounts.free_name_of_handle(handle, index);
    chat.note(Change::Team);
}

pub(crate) fn end_in_handles(chat: &mut ChatState, ending: Ending, index: Index) {
    match ending {
        Ending::ChannelDeleted(channel) => remove_handle(chat, channel, index),
        Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::Credentials(_)
        | Ending::AccountDeactivated(_)
        | Ending::AccountDeleted(_) => {}
    }
}
