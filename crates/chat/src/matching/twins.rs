//! Decides which accounts belong to one person, and which of them is kept.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Trace;
use papo_protocol::log::Index;
use papo_protocol::query::Likeness;

use crate::accounts::directory::is_same_address;
use crate::accounts::twins::pair;
use crate::{ChatState, matching, timekeeping};

pub(crate) fn decide_duplicates(chat: &mut ChatState, one: Index, other: Index, is_same: bool) {
    if one != other && chat.accounts.names.is_listed(one) && chat.accounts.names.is_listed(other) {
        chat.accounts.twins.decide(one, other, is_same);
        chat.accounts.note_history(one);
        chat.accounts.note_history(other);
    }
}

pub(crate) fn decision_on_duplicates(chat: &ChatState, one: Index, other: Index) -> Option<bool> {
    chat.accounts.twins.decided.get(&pair(one, other)).copied()
}

pub(crate) fn note_verified_address(chat: &mut ChatState, user: Index) {
    chat.accounts.twins.verified.insert(user, has_verified_address(chat, user));
}

pub(crate) fn has_verified_address(chat: &ChatState, user: Index) -> bool {
    chat.accounts.twins.verified.contains_key(&user)
}

pub(crate) fn set_successor(chat: &mut ChatState, given_up: Index, kept: Index) {
    decide_duplicates(chat, given_up, kept, true);
    chat.accounts.twins.successors.remove(&kept);
    chat.accounts.twins.successors.insert(given_up, kept);
}

/// Whether the person has access, in this account or in the one that was kept in its place. A directory that took them for inactive
/// would not say that they have left.
pub(crate) fn is_person_active(chat: &ChatState, user: Index) -> bool {
    !chat.accounts.is_removed(user)
        || chat.accounts.twins.successors.contains_key(&user)
            && active_duplicates(chat, user).next().is_some()
}

/// The account that a returning person would log in to, unless they have an active one.
pub(crate) fn account_to_revive(chat: &ChatState, user: Index) -> Option<Index> {
    let accounts: Vec<_> = [user].into_iter().chain(twins(chat, user)).collect();
    if accounts.iter().any(|it| {
        !chat.accounts.is_removed(*it) || chat.channels.has_guest_ended(*it, timekeeping::wall_time(chat))
    }) {
        return None;
    }
    accounts.into_iter().min_by_key(|it| {
        (chat.accounts.twins.successors.contains_key(it), !chat.credentials.has_identity(*it))
    })
}

pub(crate) fn active_duplicates(chat: &ChatState, user: Index) -> impl Iterator<Item = Index> {
    twins(chat, user).filter(|twin| !chat.accounts.is_removed(*twin))
}

/// The other accounts of the same person, also by way of a third one.
pub(crate) fn twins(chat: &ChatState, user: Index) -> impl Iterator<Item = Index> {
    let mut found = BTreeSet::from([user]);
    let mut unvisited = vec![user];
    while let Some(one) = unvisited.pop() {
        let twins = direct_duplicates(chat, one)
            .filter(|other| decision_on_duplicates(chat, user, *other) != Some(false));
        unvisited.extend(twins.filter(|twin| found.insert(*twin)));
    }
    found.into_iter().filter(move |twin| *twin != user)
}

/// Some may come twice.
pub(crate) fn direct_duplicates(chat: &ChatState, user: Index) -> impl Iterator<Item = Index> {
    let decided = chat.accounts.twins.decided_with(user);
    let by_address = chat.accounts.indexes.shortlist.find(&address_trace(chat, user).unwrap_or_default());
    decided
        .chain(by_address)
        .filter(move |other| matching::is_listed_person(chat, *other) && are_duplicates(chat, user, *other))
}

pub(crate) fn are_duplicates(chat: &ChatState, one: Index, other: Index) -> bool {
    decision_on_duplicates(chat, one, other).unwrap_or_else(|| share_verified_address(chat, one, other))
}

fn share_verified_address(chat: &ChatState, one: Index, other: Index) -> bool {
    let both = [one, other];
    let is_shared = match (chat.accounts.email(one), chat.accounts.email(other)) {
        (Some(address), second @ Some(_)) => is_same_address(address, second),
        _ => address_trace(chat, other).is_some_and(|it| Some(it) == address_trace(chat, one)),
    };
    if !is_shared || !both.iter().any(|user| has_verified_address(chat, *user)) {
        return false;
    }
    // A colleague or a newcomer may have taken over the address.
    let has_moved = both.iter().all(|user| !chat.accounts.is_claimable(*user))
        && both.iter().any(|user| chat.accounts.twins.verified.get(user) == Some(&true));
    let shared_since = chat.accounts.email_set_at(one).max(chat.accounts.email_set_at(other));
    let had_left = both
        .iter()
        .any(|user| chat.accounts.is_removed(*user) && chat.accounts.valid_from(*user) < shared_since);
    !has_moved && !had_left && !are_both_managed(chat, one, other)
}

fn are_both_managed(chat: &ChatState, one: Index, other: Index) -> bool {
    chat.accounts.is_managed(one) && chat.accounts.is_managed(other)
}

fn address_trace(chat: &ChatState, user: Index) -> Option<String> {
    let erased = || Trace::Address.find(chat.accounts.erased_traces(user)).map(str::to_owned);
    chat.accounts.email(user).map(|address| Trace::Address.of(address)).or_else(erased)
}

/// The pairs that an administrator should look at.
pub(crate) fn possible_duplicates(chat: &ChatState) -> BTreeMap<(Index, Index), Likeness> {
    let indexes = &chat.accounts.indexes;
    let suspects = indexes.shortlist.sharing().chain(indexes.spellings.numbered.iter().copied());
    duplicates_among(chat, matching::people_among(chat, suspects))
}

/// The same, if only these people may have a numbered name or share an address. The oldest comes first.
pub(crate) fn duplicates_among(
    chat: &ChatState,
    people: impl IntoIterator<Item = Index>,
) -> BTreeMap<(Index, Index), Likeness> {
    let mut pairs = BTreeMap::new();
    let mut last_with_address = BTreeMap::new();
    for user in people {
        let namesake = chat.accounts.unnumbered_namesake(user).filter(|it| chat.accounts.is_person(*it));
        pairs.extend(namesake.map(|other| (pair(user, other), Likeness::NumberedName)));
        let hint = Trace::Address.find(chat.accounts.hints(user)).map(str::to_owned);
        for address in address_trace(chat, user).into_iter().chain(hint) {
            let earlier = last_with_address.insert(address, user).filter(|other| *other != user);
            pairs.extend(earlier.map(|other| (pair(user, other), Likeness::Address)));
        }
    }
    pairs.retain(|(one, other), likeness| {
        *likeness == Likeness::Address || !are_both_managed(chat, *one, *other)
    });
    pairs.retain(|(one, other), _| decision_on_duplicates(chat, *one, *other).is_none());
    let confirmed = chat.accounts.twins.decided.iter().filter(|(_, is_same)| **is_same);
    pairs.extend(confirmed.map(|(pair, _)| (*pair, Likeness::Administrator)));
    pairs.retain(|(one, other), _| !chat.accounts.is_removed(*one) || !chat.accounts.is_removed(*other));
    let is_given_up =
        |user: &Index| chat.accounts.is_removed(*user) && chat.accounts.twins.successors.contains_key(user);
    pairs.retain(|(one, other), _| !is_given_up(one) && !is_given_up(other));
    pairs
}
