//! Handles such as `@designers`, which call the members of a channel.
//!
//! A handle has no account, but shares their table of names. So no person can take its name, and a message records it among its mentions
//! like any other name. Only the views learn whom it has called: a record stays small, and reveals no member of a private channel.
//!
//! **Keeps** the channel of each handle, also of those that were renamed or removed, and who has set it.
//!
//! **Uses** `accounts` and `channels`. Against the order, it asks `logins` who is invited.

mod former;
pub(super) mod operations;
pub(super) mod reads;

use std::collections::BTreeMap;

use papo_protocol::ConversationId;
use papo_protocol::log::{ErasableData, Index, Name};
use papo_protocol::operation::Mentions;
use serde::{Deserialize, Serialize};

use super::ChatState;
use super::ending::Ending;
use super::views::Change;

/// The most handles of the chat. All of them fit into one reply.
const MAX_HANDLES: usize = 1000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Handles {
    channels: BTreeMap<Index, Index>,
    authors: BTreeMap<Index, Index>,
    /// The channels of the handles whose names are erased. Messages still mention those.
    former: BTreeMap<Index, Index>,
}

/// Whom one handle in a message calls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandleCall {
    /// The id of the handle.
    pub handle: Index,
    /// The ids of the users.
    pub users: Vec<Index>,
}

impl ChatState {
    /// The id of the handle with this name, if the author may use it.
    pub fn find_handle(&self, author: Index, name: &Name) -> Option<Index> {
        let handle = self.user_names().find(name)?;
        self.may_use_handle(author, self.channel_of_handle(handle)?).then_some(handle)
    }

    /// The channel whose members a handle calls.
    pub fn channel_of_handle(&self, handle: Index) -> Option<Index> {
        self.handles.channels.get(&handle).copied()
    }

    /// The channel that had a handle which was renamed or removed.
    pub fn channel_of_former_handle(&self, handle: Index) -> Option<Index> {
        self.handles.former.get(&handle).copied()
    }

    /// Colleagues can call a team whose channel is private. A guest knows of no channels but their own.
    fn may_use_handle(&self, user: Index, channel: Index) -> bool {
        !self.is_guest(user) || self.is_member(user, channel)
    }

    /// The handles that the user may mention, each with its channel.
    pub(super) fn usable_handles(&self, user: Index) -> impl Iterator<Item = (Index, Index)> {
        let all = self.handles.channels.iter().map(|(handle, channel)| (*handle, *channel));
        all.filter(move |(_, channel)| self.may_use_handle(user, *channel))
    }

    /// The handles that call the user, and the newest of those that their channels had before.
    pub(super) fn handles_of(&self, user: Index) -> impl Iterator<Item = Index> {
        let joined =
            move |(handle, channel): (&Index, &Index)| self.is_member(user, *channel).then_some(*handle);
        let former = self.handles.former.iter().rev().filter_map(joined).take(MAX_HANDLES);
        self.handles.channels.iter().filter_map(joined).chain(former)
    }

    fn handle_of(&self, channel: Index) -> Option<Index> {
        self.handles.channels.iter().find_map(|(handle, its)| (*its == channel).then_some(*handle))
    }

    /// Whom the handles among the mentions call in a conversation. As with a name, nobody is called into a channel that they are not in.
    pub(super) fn handle_calls(&self, mentions: &Mentions, conversation: ConversationId) -> Vec<HandleCall> {
        let takes_part = |user: &Index| match conversation {
            ConversationId::Channel(channel) => self.is_member(*user, channel),
            ConversationId::User(recipient) => *user == recipient,
        };
        let call = |handle| {
            let former =
                self.channel_of_former_handle(handle).filter(|_| self.rules().keeps_former_handles());
            let users = self.members(self.channel_of_handle(handle).or(former)?).filter(takes_part).collect();
            Some(HandleCall { handle, users })
        };
        mentions.0.iter().filter_map(|name| call(name.id(0))).collect()
    }

    /// Erases the handle of a channel, if it has one, and frees that name.
    fn remove_handle(&mut self, channel: Index, index: Index) {
        let Some(handle) = self.handle_of(channel) else { return };
        self.handles.channels.remove(&handle);
        self.handles.authors.remove(&handle);
        self.handles.former.insert(handle, channel);
        // The name is in a field of the entry that made the handle, as that of a channel would be.
        self.erasures.push(ErasableData::ChannelName(handle));
        self.free_name_of_handle(handle, index);
        self.note(Change::Team);
    }

    pub(super) fn end_in_handles(&mut self, ending: Ending, index: Index) {
        match ending {
            Ending::ChannelDeleted(channel) => self.remove_handle(channel, index),
            Ending::Sessions(..)
            | Ending::SessionKey
            | Ending::Credentials(_)
            | Ending::AccountDeactivated(_)
            | Ending::AccountDeleted(_) => {}
        }
    }
}
