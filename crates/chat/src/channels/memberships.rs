//! Who has joined which channel.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::ConversationId;
use papo_protocol::log::{Index, Name};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::operation::ApplyContext;
use crate::views::Change;

/// The pairs of a user and a channel that the user has joined, in both orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Memberships {
    by_user: BTreeSet<(Index, Index)>,
    /// Only channels that have members.
    by_channel: BTreeMap<Index, BTreeSet<Index>>,
}

impl Memberships {
    /// Returns whether the user is a new member.
    pub(super) fn insert(&mut self, user: Index, channel: Index) -> bool {
        self.by_channel.entry(channel).or_default().insert(user);
        self.by_user.insert((user, channel))
    }

    pub(super) fn remove(&mut self, user: Index, channel: Index) {
        if self
            .by_channel
            .get_mut(&channel)
            .is_some_and(|members| members.remove(&user) && members.is_empty())
        {
            self.by_channel.remove(&channel);
        }
        self.by_user.remove(&(user, channel));
    }

    pub(super) fn contains(&self, user: Index, channel: Index) -> bool {
        self.by_user.contains(&(user, channel))
    }

    /// Ascending by id.
    pub(super) fn channels_of(&self, user: Index) -> impl Iterator<Item = Index> {
        self.by_user.range((user, 0)..=(user, Index::MAX)).map(|(_, channel)| *channel)
    }

    /// Ascending by id.
    pub(super) fn members_of(&self, channel: Index) -> impl Iterator<Item = Index> {
        self.by_channel.get(&channel).into_iter().flatten().copied()
    }

    pub(super) fn count(&self, channel: Index) -> usize {
        self.by_channel.get(&channel).map_or(0, BTreeSet::len)
    }
}

impl ChatState {
    /// The channels that the user has joined, oldest first, each with its id and its display name; none for
    /// an unknown user.
    pub fn joined(&self, user: &Name) -> impl Iterator<Item = (Index, &str)> {
        let joined = self.user_names().find(user).into_iter().flat_map(|user| self.channels_of(user));
        joined.map(|channel| (channel, self.channels.names.display(channel)))
    }

    /// Whether the user has joined that channel.
    pub fn is_member(&self, user: Index, channel: Index) -> bool {
        self.channels.memberships.contains(user, channel)
    }

    /// The members of a channel.
    pub fn members(&self, channel: Index) -> impl Iterator<Item = Index> {
        self.channels.memberships.members_of(channel)
    }

    /// The channels that the user has joined, oldest first.
    pub(crate) fn channels_of(&self, user: Index) -> impl Iterator<Item = Index> {
        self.channels.memberships.channels_of(user)
    }

    pub(super) fn add_member(&mut self, user: Index, channel: Index) {
        if self.channels.memberships.insert(user, channel) {
            self.channels.members_changed_at.insert(channel, self.last_applied() + 1);
            self.note(Change::Joined { user, channel });
        }
    }

    /// Makes a user a member without an invitation, which the channel shows.
    pub(crate) fn join(&mut self, user: Index, channel: Index) {
        if !self.is_member(user, channel) {
            self.add_member(user, channel);
            self.note(Change::Arrived { user, channel });
        }
    }

    pub(crate) fn join_default_channels(&mut self, user: Index) {
        if self.is_guest(user) {
            return;
        }
        let open =
            self.channels.defaults.iter().filter(|it| !self.is_archived(**it) && !self.is_banned(user, **it));
        for channel in open.copied().collect::<Vec<_>>() {
            self.join(user, channel);
        }
    }

    /// Makes somebody else a member, ends their ban, and lets their devices know.
    pub(crate) fn admit(&mut self, user: Index, channel: Index, index: Index) {
        self.add_member(user, channel);
        self.channels.private_topics.notify(ConversationId::User(user), index);
        if let Some(access) = self.channels.access.get_mut(&channel) {
            access.banned.remove(&user);
        }
        self.pass_on(channel);
    }

    /// Ends the membership of a user. A private channel gets a new topic, and a new owner if its owner
    /// leaves.
    pub(super) fn leave(&mut self, user: Index, channel: Index, index: Index) {
        self.channels.memberships.remove(user, channel);
        self.channels.members_changed_at.insert(channel, index);
        let has_inheritance = self.rules().has_inheritance();
        self.channels.private_topics.notify_devices(user, index);
        self.note_loss(user, index);
        let Some(access) = self.channels.access.get_mut(&channel).filter(|access| access.is_private) else {
            return self.replace_pass(ConversationId::Channel(channel), index);
        };
        self.channels.private_topics.change(ConversationId::Channel(channel), index);
        if let Some(group) = &mut access.group {
            group.remove(&user);
        }
        self.channels.left_private_at.insert(user, index);
        if access.owner == user {
            // Before version 3, the first member inherited, active or not.
            access.owner = self
                .channels
                .memberships
                .members_of(channel)
                .next()
                .filter(|_| !has_inheritance)
                .unwrap_or(0);
            self.pass_on(channel);
        }
    }

    /// Removes a user from a channel until they are invited again.
    pub(crate) fn ban(&mut self, context: ApplyContext, user: Index, channel: Index) {
        self.channels.access.entry(channel).or_default().banned.insert(user);
        if self.is_member(user, channel) {
            self.note(Change::Left { user, channel, by: Some(context.author) });
        }
        self.leave(user, channel, context.index);
    }
}
