//! Pairs of accounts that may belong to one person. *Twins* are those that a verified address or an administrator has confirmed.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Trace;
use papo_protocol::log::{Index, Name};
use papo_protocol::query::Likeness;
use serde::{Deserialize, Serialize};

use super::directory::is_same_address;
use crate::ChatState;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Twins {
    /// Whether an administrator has called a pair one person. The older account comes first.
    decided: BTreeMap<(Index, Index), bool>,
    /// The accounts whose address a provider has verified, each with whether it has replaced another verified one.
    pub(super) verified: BTreeMap<Index, bool>,
    /// For each account that was given up, the one that was kept.
    successors: BTreeMap<Index, Index>,
}

impl Twins {
    pub(super) fn remove(&mut self, user: Index) {
        self.decided.retain(|(one, other), _| *one != user && *other != user);
        self.verified.remove(&user);
        self.successors.retain(|one, other| *one != user && *other != user);
    }
}

pub(super) fn pair(one: Index, other: Index) -> (Index, Index) {
    (one.min(other), one.max(other))
}

impl ChatState {
    pub(crate) fn decide_twins(&mut self, one: Index, other: Index, is_same: bool) {
        if one != other && self.accounts.names.is_listed(one) && self.accounts.names.is_listed(other) {
            self.accounts.twins.decided.insert(pair(one, other), is_same);
            self.note_history(one);
            self.note_history(other);
        }
    }

    pub(super) fn decision_on_twins(&self, one: Index, other: Index) -> Option<bool> {
        self.accounts.twins.decided.get(&pair(one, other)).copied()
    }

    pub(crate) fn note_verified_address(&mut self, user: Index) {
        self.accounts.twins.verified.insert(user, self.has_verified_address(user));
    }

    pub(crate) fn has_verified_address(&self, user: Index) -> bool {
        self.accounts.twins.verified.contains_key(&user)
    }

    pub(crate) fn set_successor(&mut self, given_up: Index, kept: Index) {
        self.decide_twins(given_up, kept, true);
        self.accounts.twins.successors.remove(&kept);
        self.accounts.twins.successors.insert(given_up, kept);
    }

    /// Whether the person has access, in this account or in the one that was kept in its place. A directory that took them for inactive
    /// would not say that they have left.
    pub(super) fn is_person_active(&self, user: Index) -> bool {
        !self.is_removed(user)
            || self.accounts.twins.successors.contains_key(&user) && self.active_twins(user).next().is_some()
    }

    /// The account that a returning person would log in to, unless they have an active one.
    pub(crate) fn account_to_revive(&self, user: Index) -> Option<Index> {
        let accounts: Vec<_> = [user].into_iter().chain(self.twins(user)).collect();
        if accounts.iter().any(|it| !self.is_removed(*it) || self.has_guest_ended(*it, self.wall_time())) {
            return None;
        }
        accounts
            .into_iter()
            .min_by_key(|it| (self.accounts.twins.successors.contains_key(it), !self.has_identity(*it)))
    }

    pub(crate) fn active_twins(&self, user: Index) -> impl Iterator<Item = Index> {
        self.twins(user).filter(|twin| !self.is_removed(*twin))
    }

    /// The other accounts of the same person, also by way of a third one.
    fn twins(&self, user: Index) -> impl Iterator<Item = Index> {
        let mut found = BTreeSet::from([user]);
        let mut unvisited = vec![user];
        while let Some(one) = unvisited.pop() {
            let twins =
                self.direct_twins(one).filter(|other| self.decision_on_twins(user, *other) != Some(false));
            unvisited.extend(twins.filter(|twin| found.insert(*twin)));
        }
        found.into_iter().filter(move |twin| *twin != user)
    }

    /// Some may come twice.
    pub(super) fn direct_twins(&self, user: Index) -> impl Iterator<Item = Index> {
        let pairs = self.accounts.twins.decided.keys().flat_map(|&(one, other)| [(one, other), (other, one)]);
        let decided = pairs.filter(move |(one, _)| *one == user).map(|(_, other)| other);
        let by_address = self.accounts.indexes.shortlist.find(&self.address_trace(user).unwrap_or_default());
        decided
            .chain(by_address)
            .filter(move |other| self.is_listed_person(*other) && self.are_twins(user, *other))
    }

    pub(super) fn are_twins(&self, one: Index, other: Index) -> bool {
        self.decision_on_twins(one, other).unwrap_or_else(|| self.share_verified_address(one, other))
    }

    fn share_verified_address(&self, one: Index, other: Index) -> bool {
        let both = [one, other];
        let is_shared = match (self.email(one), self.email(other)) {
            (Some(address), second @ Some(_)) => is_same_address(address, second),
            _ => self.address_trace(other).is_some_and(|it| Some(it) == self.address_trace(one)),
        };
        if !is_shared || !both.iter().any(|user| self.has_verified_address(*user)) {
            return false;
        }
        // A colleague or a newcomer may have taken over the address.
        let has_moved = both.iter().all(|user| !self.is_claimable(*user))
            && both.iter().any(|user| self.accounts.twins.verified.get(user) == Some(&true));
        let shared_since = self.email_set_at(one).max(self.email_set_at(other));
        let had_left =
            both.iter().any(|user| self.is_removed(*user) && self.accounts.valid_from(*user) < shared_since);
        !has_moved && !had_left && !self.are_both_managed(one, other)
    }

    fn are_both_managed(&self, one: Index, other: Index) -> bool {
        self.is_managed(one) && self.is_managed(other)
    }

    fn address_trace(&self, user: Index) -> Option<String> {
        let erased = || Trace::Address.find(self.erased_traces(user)).map(str::to_owned);
        self.email(user).map(|address| Trace::Address.of(address)).or_else(erased)
    }

    /// The pairs that an administrator should look at.
    pub(super) fn possible_twins(&self) -> BTreeMap<(Index, Index), Likeness> {
        let mut pairs = BTreeMap::new();
        let mut last_with_address = BTreeMap::new();
        for user in self.people() {
            pairs.extend(
                self.unnumbered_namesake(user).map(|other| (pair(user, other), Likeness::NumberedName)),
            );
            let hint = Trace::Address.find(self.hints(user)).map(str::to_owned);
            for address in self.address_trace(user).into_iter().chain(hint) {
                let earlier = last_with_address.insert(address, user).filter(|other| *other != user);
                pairs.extend(earlier.map(|other| (pair(user, other), Likeness::Address)));
            }
        }
        pairs.retain(|(one, other), likeness| {
            *likeness == Likeness::Address || !self.are_both_managed(*one, *other)
        });
        pairs.retain(|(one, other), _| self.decision_on_twins(*one, *other).is_none());
        let confirmed = self.accounts.twins.decided.iter().filter(|(_, is_same)| **is_same);
        pairs.extend(confirmed.map(|(pair, _)| (*pair, Likeness::Administrator)));
        pairs.retain(|(one, other), _| !self.is_removed(*one) || !self.is_removed(*other));
        let is_given_up =
            |user: &Index| self.is_removed(*user) && self.accounts.twins.successors.contains_key(user);
        pairs.retain(|(one, other), _| !is_given_up(one) && !is_given_up(other));
        pairs
    }

    /// For `eva2` and `eva-2`, this is `eva`.
    fn unnumbered_namesake(&self, user: Index) -> Option<Index> {
        let Name { display, key } = self.accounts.names.name(user);
        let stem = display.trim_end_matches(|it: char| it.is_ascii_digit()).trim_end_matches('-');
        // A key may spell a digit as the letter that it looks like.
        let key = key.get(..key.len().checked_sub(display.len() - stem.len())?)?;
        let namesake =
            self.accounts.names.find_listed(&Name { display: stem.to_owned(), key: key.to_owned() })?;
        (namesake != user && self.is_person(namesake)).then_some(namesake)
    }
}
