//! Guests see only the channels that they were added to, and the people in them. All else seems not to exist.
//!
//! [`ChatState::may_read`] decides that for channels, and [`ChatState::may_see`] for people.

use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::operation::EndGuest;
use serde::{Deserialize, Serialize};

use super::Channels;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, DueTime, channels, timekeeping};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Guest {
    until: Option<WallTime>,
    /// The people with whom they have exchanged private messages as a guest.
    partners: BTreeSet<Index>,
    /// The entries by which they may have lost a channel.
    losses: BTreeSet<Index>,
}

impl Channels {
    /// Whether that account is a guest's.
    pub fn is_guest(&self, user: Index) -> bool {
        self.guests.contains_key(&user)
    }

    /// Whether `user` may know that `other` exists.
    pub fn may_see(&self, user: Index, other: Index) -> bool {
        !self.is_guest(user) || user == other || self.channels_of(user).any(|id| self.is_member(other, id))
    }

    /// Everybody whom a guest [may see](Self::may_see). Some come twice.
    pub(crate) fn seen_by_guest(&self, guest: Index) -> impl Iterator<Item = Index> {
        self.channels_of(guest).flat_map(|channel| self.members(channel)).chain([guest])
    }

    /// Whether `user` is a guest who may have seen other people at that entry.
    pub(crate) fn sees_others_since(&self, user: Index, entry: Index) -> bool {
        let Some(guest) = self.guests.get(&user) else { return false };
        let changes = self.channels_of(user).filter_map(|id| self.members_changed_at.get(&id));
        changes.chain(guest.losses.last()).any(|change| *change > entry)
    }

    /// Whether `user` may read their private conversation with `other`, which outlasts the channel that they shared.
    pub(crate) fn may_look_back(&self, user: Index, other: Index) -> bool {
        self.guests
            .get(&user)
            .is_none_or(|guest| guest.partners.contains(&other) || self.may_see(user, other))
    }

    /// Refuses to address somebody if one of the two may not see the other.
    pub(crate) fn require_reach(&self, user: Index, other: Index) -> Result<(), Refusal> {
        match (self.may_see(user, other), self.may_see(other, user)) {
            (false, _) => Err(Refusal::NoSuchRecipient),
            (true, false) => Err(Refusal::GuestOutOfReach),
            (true, true) => Ok(()),
        }
    }

    pub(crate) fn note_partners(&mut self, one: Index, other: Index) {
        for (user, partner) in [(one, other), (other, one)] {
            self.guests.entry(user).and_modify(|guest| _ = guest.partners.insert(partner));
        }
    }

    /// The entries after which a name that the user knew may mean another channel.
    pub(crate) fn deletions_for(&self, user: Index) -> &BTreeSet<Index> {
        self.guests.get(&user).map_or(&self.deletions, |guest| &guest.losses)
    }

    pub(super) fn remove_guest_end(&mut self, user: Index) {
        if let Some(until) = self.guest_until(user) {
            self.guest_ends.remove(&(until, user));
        }
    }

    pub(crate) fn guest_until(&self, user: Index) -> Option<WallTime> {
        self.guests.get(&user)?.until
    }

    pub(crate) fn has_guest_ended(&self, user: Index, now: WallTime) -> bool {
        self.guest_until(user).is_some_and(|until| until <= now)
    }
}

/// The first `count` listed users with an id above `after` whom `user` may see, ascending.
pub(crate) fn visible_users(chat: &ChatState, user: Option<Index>, after: Index, count: usize) -> Vec<Index> {
    let names = chat.accounts.user_names();
    let Some(guest) = user.filter(|user| chat.channels.is_guest(*user)) else {
        return names.listed_after(after).take(count).collect();
    };
    let is_wanted = |other: &Index| *other > after && names.is_listed(*other);
    let members = chat
        .channels
        .channels_of(guest)
        .flat_map(|id| chat.channels.memberships.members_after(id, after).filter(is_wanted).take(count));
    let all: BTreeSet<_> = members.chain(Some(guest).filter(is_wanted)).collect();
    all.into_iter().take(count).collect()
}

/// Call it when a user has lost a channel. A guest may then no longer read even a public one.
pub(super) fn note_loss(chat: &mut ChatState, user: Index, index: Index) {
    if let Some(guest) = chat.channels.guests.get_mut(&user) {
        guest.losses.insert(index);
        chat.channels.left_private_at.insert(user, index);
        chat.note(Change::Barred { user });
    }
}

pub(crate) fn make_guest(chat: &mut ChatState, user: Index, until: Option<WallTime>, index: Index) {
    chat.channels
        .guests
        .entry(user)
        .or_insert_with(|| Guest { losses: chat.channels.deletions.clone(), ..Guest::default() });
    set_guest_until(chat, user, until);
    note_loss(chat, user, index);
}

pub(super) fn remove_guest(chat: &mut ChatState, user: Index) -> Option<Guest> {
    chat.channels.remove_guest_end(user);
    chat.accounts.index_guest(user, false);
    chat.channels.guests.remove(&user)
}

pub(crate) fn make_member(chat: &mut ChatState, user: Index) {
    if remove_guest(chat, user).is_some() {
        channels::pass_on_all(chat);
        chat.note(Change::Person { user });
    }
}

/// Reads an end date. One that has passed is more likely a typo than a wish to deactivate.
pub(crate) fn end_date(
    chat: &ChatState,
    context: ApplyContext,
    until: Option<&str>,
) -> Result<Option<WallTime>, Refusal> {
    match until.and_then(timestamp::parse) {
        Some(until) if until <= timekeeping::wall_time(chat) && !context.is_restored => {
            Err(Refusal::EndInThePast)
        }
        until => Ok(until),
    }
}

pub(crate) fn set_guest_until(chat: &mut ChatState, user: Index, until: Option<WallTime>) {
    chat.channels.remove_guest_end(user);
    chat.channels.guests.entry(user).or_default().until = until;
    chat.accounts.index_guest(user, true);
    chat.channels
        .guest_ends
        .extend(until.filter(|_| !chat.accounts.is_removed(user)).map(|until| (until, user)));
}

/// The writes that deactivate the guests whose date has come. They wait for a restore, which may bring a later date.
pub fn ended_guests(chat: &ChatState, now: impl Into<DueTime>) -> impl Iterator<Item = EndGuest> {
    let now = now.into();
    let due = chat
        .channels
        .guest_ends
        .iter()
        .take_while(move |(until, _)| *until <= now.certain && !chat.cluster.is_restoring(now.timestamp));
    due.map(|(_, user)| EndGuest { user: chat.accounts.user_names().name(*user).into() })
}
