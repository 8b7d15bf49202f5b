//! Who has joined which channel.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use papo_protocol::ConversationId;
use papo_protocol::log::{Index, Name};
use papo_protocol::query::AccountKind;
use serde::{Deserialize, Serialize};

use super::Channels;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, channels};

/// The pairs of a user and a channel that the user has joined, in both orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Memberships {
    by_user: BTreeSet<(Index, Index)>,
    /// Only channels that have members.
    by_channel: BTreeMap<Index, BTreeSet<Index>>,
    /// The pairs that only a group or a list has made, with the user first. They end when none has the user any more.
    derived: BTreeSet<(Index, Index)>,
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
        self.derived.remove(&(user, channel));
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

    /// The same, above that id.
    pub(super) fn members_after(&self, channel: Index, after: Index) -> impl Iterator<Item = Index> {
        let later = (Bound::Excluded(after), Bound::Unbounded);
        self.by_channel.get(&channel).into_iter().flat_map(move |members| members.range(later)).copied()
    }

    /// The members of both channels, ascending. The time depends on the smaller one.
    pub(crate) fn common_members(&self, one: Index, other: Index) -> impl Iterator<Item = Index> {
        let both = self.by_channel.get(&one).zip(self.by_channel.get(&other));
        both.into_iter().flat_map(|(one, other)| one.intersection(other)).copied()
    }

    pub(crate) fn count(&self, channel: Index) -> usize {
        self.by_channel.get(&channel).map_or(0, BTreeSet::len)
    }
}

/// The channels that the user has joined, oldest first, each with its id and its display name; none for
/// an unknown user.
pub fn joined<'a>(chat: &'a ChatState, user: &Name) -> impl Iterator<Item = (Index, &'a str)> {
    let joined =
        chat.accounts.user_names().find(user).into_iter().flat_map(|user| chat.channels.channels_of(user));
    joined.map(|channel| (channel, chat.channels.names.display(channel)))
}

impl Channels {
    /// Whether the user has joined that channel.
    pub fn is_member(&self, user: Index, channel: Index) -> bool {
        self.memberships.contains(user, channel)
    }

    /// Whether only a group or a list has made the user a member.
    pub fn is_derived_member(&self, user: Index, channel: Index) -> bool {
        self.memberships.derived.contains(&(user, channel))
    }

    /// The members of a channel.
    pub fn members(&self, channel: Index) -> impl Iterator<Item = Index> {
        self.memberships.members_of(channel)
    }

    /// The channels that the user has joined, oldest first.
    pub(crate) fn channels_of(&self, user: Index) -> impl Iterator<Item = Index> {
        self.memberships.channels_of(user)
    }
}

/// How many members of a channel are not deactivated.
pub(crate) fn count_active_members(chat: &ChatState, channel: Index) -> usize {
    let (people, members) =
        (&chat.accounts.indexes.spellings.catalog, chat.channels.memberships.count(channel));
    let deactivated = if people.count(AccountKind::Deactivated) < members {
        people
            .by_name(AccountKind::Deactivated)
            .filter(|user| chat.channels.is_member(*user, channel))
            .count()
    } else {
        chat.channels.members(channel).filter(|user| chat.accounts.is_removed(*user)).count()
    };
    members - deactivated
}

pub(super) fn add_member(chat: &mut ChatState, user: Index, channel: Index) {
    if chat.channels.memberships.insert(user, channel) {
        chat.channels.indexes.note_people(channel);
        chat.channels.members_changed_at.insert(channel, chat.last_applied() + 1);
        chat.note(Change::Joined { user, channel });
    }
}

/// Makes a user a member without an invitation, which the channel shows.
pub(crate) fn join(chat: &mut ChatState, user: Index, channel: Index) {
    if !chat.channels.is_member(user, channel) {
        add_member(chat, user, channel);
        chat.note(Change::Arrived { user, channel });
    }
}

pub(crate) fn join_default_channels(chat: &mut ChatState, user: Index) {
    if chat.channels.is_guest(user) {
        return;
    }
    let open = chat
        .channels
        .defaults
        .iter()
        .filter(|it| !chat.channels.is_archived(**it) && !channels::is_banned(chat, user, **it));
    for channel in open.copied().collect::<Vec<_>>() {
        join(chat, user, channel);
    }
}

/// Makes these users [derived members](Channels::is_derived_member), and ends the memberships of those. Nobody is banned.
pub(crate) fn derive_members(chat: &mut ChatState, channel: Index, entering: &[Index], leaving: &[Index]) {
    let index = chat.last_applied() + 1;
    for &user in entering {
        add_member(chat, user, channel);
        chat.channels.memberships.derived.insert((user, channel));
        chat.channels.private_topics.notify(ConversationId::User(user), index);
    }
    // The owner goes last, so that the heir is somebody who stays.
    let owner = channels::owner_of(chat, channel);
    let (last, first): (Vec<Index>, Vec<_>) = leaving.iter().partition(|user| Some(**user) == owner);
    for user in first.into_iter().chain(last) {
        leave(chat, user, channel, index);
    }
    channels::pass_on(chat, channel);
}

/// Makes somebody else a member, whatever their groups are. It ends their ban, and lets their devices know.
pub(crate) fn admit(chat: &mut ChatState, user: Index, channel: Index, index: Index) {
    add_member(chat, user, channel);
    chat.channels.memberships.derived.remove(&(user, channel));
    chat.channels.private_topics.notify(ConversationId::User(user), index);
    if let Some(access) = chat.channels.access.get_mut(&channel) {
        access.banned.remove(&user);
    }
    channels::pass_on(chat, channel);
}

/// Ends the membership of a user. A private channel gets a new topic, and a new owner if its owner
/// leaves.
pub(super) fn leave(chat: &mut ChatState, user: Index, channel: Index, index: Index) {
    chat.channels.memberships.remove(user, channel);
    chat.note(Change::Watching { user, channel, is_watching: false });
    chat.channels.indexes.note_people(channel);
    chat.channels.members_changed_at.insert(channel, index);
    let has_inheritance = chat.cluster.rules().has_inheritance();
    chat.channels.private_topics.notify_devices(user, index);
    channels::note_loss(chat, user, index);
    let Some(access) = chat.channels.access.get_mut(&channel).filter(|access| access.is_private) else {
        return channels::replace_pass(chat, ConversationId::Channel(channel), index);
    };
    chat.channels.private_topics.change(ConversationId::Channel(channel), index);
    if let Some(group) = &mut access.group {
        group.remove(&user);
    }
    chat.channels.left_private_at.insert(user, index);
    if access.owner == user {
        // Before version 3, the first member inherited, active or not.
        let first = chat.channels.members(channel).next().filter(|_| !has_inheritance);
        chat.channels.set_owner(channel, first.unwrap_or(0));
        channels::pass_on(chat, channel);
    }
}

/// Removes a user from a channel until they are invited again.
pub(crate) fn ban(chat: &mut ChatState, context: ApplyContext, user: Index, channel: Index) {
    chat.channels.access.entry(channel).or_default().banned.insert(user);
    if chat.channels.is_member(user, channel) {
        chat.note(Change::Left { user, channel, by: Some(context.author) });
    }
    leave(chat, user, channel, context.index);
}
