//! Handles such as `@designers`, which call the members of a channel.
//!
//! A handle is an unlisted account, as the name of a hook is. So no person can take its name, and a message records it among its mentions
//! like any other name. Only the views learn whom it has called: a record stays small, and reveals no member of a private channel.
//!
//! **Keeps** the channel of each handle.
//!
//! **Uses** `accounts` and `channels`.

pub(super) mod operations;
pub(super) mod reads;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::operation::Mentions;
use super::views::Change;
use super::{ChatState, ConversationId};
use crate::log::{ErasableData, Index, Name};

/// The most handles of the chat. All of them fit into one reply.
const MAX_HANDLES: usize = 1000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Handles {
    channels: BTreeMap<Index, Index>,
}

/// Whom one handle in a message calls.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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

    /// Colleagues can call a team whose channel is private. A guest knows of no channels but their own.
    fn may_use_handle(&self, user: Index, channel: Index) -> bool {
        !self.is_guest(user) || self.is_member(user, channel)
    }

    /// The handles that call the user.
    pub(super) fn handles_of(&self, user: Index) -> impl Iterator<Item = Index> {
        let joined = self.handles.channels.iter().filter(move |(_, channel)| self.is_member(user, **channel));
        joined.map(|(handle, _)| *handle)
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
            let users = self.members(self.channel_of_handle(handle)?).filter(takes_part).collect();
            Some(HandleCall { handle, users })
        };
        mentions.0.iter().filter_map(|name| call(name.id(0))).collect()
    }

    /// Erases the handle of a channel, if it has one, and frees that name.
    pub(super) fn remove_handle(&mut self, channel: Index, index: Index) {
        let Some(handle) = self.handle_of(channel) else { return };
        self.handles.channels.remove(&handle);
        // The name is in a field of the entry that made the handle, as that of a channel would be.
        self.erasures.push(ErasableData::ChannelName(handle));
        self.forget_user_in_accounts(handle, index);
        self.accounts.remove(handle);
        self.note(Change::Team);
    }
}
