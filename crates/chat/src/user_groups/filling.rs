//! **The one rule for the members that groups and lists bring into a channel.**
//!
//! Somebody enters while a list of the channel or a group that is tied to it has them, unless they are a guest, are banned, or have
//! left by themselves. They leave when that ends, unless they had come another way or were invited since.
//!
//! A directory goes on naming the duplicate account that was given up. So its groups also count for the one that was kept.

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use papo_protocol::{GroupId, GroupSource, Operation};

use super::{Roster, UserGroups};
use crate::views::Change;
use crate::{ChatState, channels};

/// Whether a channel tells its members who has come and gone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Notice {
    /// The entry is about this one person, so the channel can show it.
    Shown,
    /// The entry is about something else, and may move thousands.
    Quiet,
}

impl UserGroups {
    /// The groups and the lists that fill a channel.
    fn rosters_of(&self, channel: Index) -> impl Iterator<Item = Roster> {
        let lists = [false, true].map(|is_declared| Roster::List { channel, is_declared });
        self.tied.of(channel).map(Roster::Group).chain(lists)
    }

    fn channels_of(&self, roster: Roster) -> Vec<Index> {
        match roster {
            Roster::Group(group) => self.tied.with(group).collect(),
            Roster::List { channel, .. } => vec![channel],
        }
    }
}

impl Roster {
    fn is_of_directory(self) -> bool {
        self.group().is_some_and(|group| group.source() == GroupSource::Scim)
    }
}

fn has(chat: &ChatState, roster: Roster, user: Index) -> bool {
    let (people, twins) = (&chat.user_groups.people, &chat.accounts.twins);
    let mut given_up = twins.decided_with(user).filter(|other| twins.successors.get(other) == Some(&user));
    people.has(user, roster) || roster.is_of_directory() && given_up.any(|other| people.has(other, roster))
}

fn is_wanted(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.user_groups.rosters_of(channel).any(|roster| has(chat, roster, user))
}

fn with_successors(chat: &ChatState, users: impl IntoIterator<Item = Index>) -> BTreeSet<Index> {
    let successor = |user| chat.accounts.twins.successors.get(&user).copied();
    users.into_iter().flat_map(|user| successor(user).into_iter().chain([user])).collect()
}

/// Those for whom a group counts.
fn people_of(chat: &ChatState, group: GroupId) -> impl Iterator<Item = Index> {
    let roster = Roster::Group(group);
    let users = with_successors(chat, chat.user_groups.people.with(roster));
    users.into_iter().filter(move |user| has(chat, roster, *user))
}

fn may_enter(chat: &ChatState, user: Index, channel: Index) -> bool {
    !chat.channels.is_guest(user) && !chat.channels.has_ban(user, channel)
}

/// Those whom tying the group would add.
pub(super) fn would_enter(chat: &ChatState, channel: Index, group: GroupId) -> impl Iterator<Item = Index> {
    let is_new = !chat.user_groups.tied.has(channel, group);
    people_of(chat, group).filter(move |user| {
        is_new && !chat.channels.is_member(*user, channel) && may_enter(chat, *user, channel)
    })
}

/// Those whom untying it would remove.
pub(super) fn would_leave(chat: &ChatState, channel: Index, group: GroupId) -> impl Iterator<Item = Index> {
    let (groups, roster) = (&chat.user_groups, Roster::Group(group));
    people_of(chat, group).filter(move |user| {
        chat.channels.is_derived_member(*user, channel)
            && !groups.rosters_of(channel).any(|other| other != roster && has(chat, other, *user))
    })
}

/// Applies the rule to these users in one channel.
pub(super) fn fill(
    chat: &mut ChatState,
    channel: Index,
    users: impl IntoIterator<Item = Index>,
    notice: Notice,
) {
    let (mut entering, mut leaving) = (Vec::new(), Vec::new());
    for user in with_successors(chat, users) {
        let is_wanted = is_wanted(chat, user, channel);
        if !is_wanted {
            chat.user_groups.left.remove(&(channel, user));
        }
        let belongs =
            is_wanted && may_enter(chat, user, channel) && !chat.user_groups.left.contains(&(channel, user));
        if belongs && !chat.channels.is_member(user, channel) {
            entering.push(user);
        } else if !belongs && chat.channels.is_derived_member(user, channel) {
            leaving.push(user);
        }
    }
    if entering.is_empty() && leaving.is_empty() {
        return;
    }
    channels::derive_members(chat, channel, &entering, &leaving);
    for user in entering.into_iter().filter(|_| notice == Notice::Shown) {
        chat.note(Change::Arrived { user, channel });
    }
    for user in leaving {
        chat.note(match notice {
            Notice::Shown => Change::Left { user, channel, by: None },
            Notice::Quiet => Change::Dropped { user, channel },
        });
    }
}

/// Adds a user to some groups or lists, and removes them from others. A new reason brings them back to a channel that they have left.
pub(super) fn move_person(
    chat: &mut ChatState,
    user: Index,
    gained: impl IntoIterator<Item = Roster>,
    lost: impl IntoIterator<Item = Roster>,
    notice: Notice,
) {
    let groups = &mut chat.user_groups;
    let mut concerned = BTreeSet::new();
    for roster in gained {
        groups.people.insert(user, roster);
        for channel in groups.channels_of(roster) {
            groups.left.remove(&(channel, user));
            concerned.insert(channel);
        }
    }
    for roster in lost {
        groups.people.remove(user, roster);
        concerned.extend(groups.channels_of(roster));
    }
    for channel in concerned {
        fill(chat, channel, [user], notice);
    }
}

/// Follows what an accepted entry has done to memberships, to guests and to logins.
pub(crate) fn note_in_user_groups(chat: &mut ChatState, operation: Option<&Operation>, author: Index) {
    // No later login would correct their groups.
    for user in chat.credentials.identities.take_disconnected() {
        super::erase_claim(chat, user);
        super::set_groups(chat, user, GroupSource::Sso, &BTreeSet::new(), Notice::Quiet);
    }
    let mut changed = BTreeSet::new();
    match operation {
        Some(Operation::Leave(leave)) if is_wanted(chat, author, leave.channel.id(0)) => {
            chat.user_groups.left.insert((leave.channel.id(0), author));
        }
        Some(Operation::KeepAccount(keep)) => changed.extend([keep.user.id(0), keep.other.id(0)]),
        _ => {}
    }
    for change in &chat.changes {
        match *change {
            Change::Joined { user, channel } => _ = chat.user_groups.left.remove(&(channel, user)),
            // They may have become a guest, or ceased to be one.
            Change::Person { user } => _ = changed.insert(user),
            _ => {}
        }
    }
    for user in changed {
        let accounts: Vec<_> = chat.accounts.twins.decided_with(user).chain([user]).collect();
        let groups = &chat.user_groups;
        let rosters = accounts.iter().flat_map(|account| groups.people.of(*account));
        for channel in BTreeSet::from_iter(rosters.flat_map(|roster| groups.channels_of(roster))) {
            fill(chat, channel, accounts.iter().copied(), Notice::Quiet);
        }
    }
}
