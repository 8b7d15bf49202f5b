//! Pairs of accounts that may belong to one person. *Twins* are those that a verified address or an administrator has confirmed.

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::pairs::Pairs;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Duplicates {
    /// Whether an administrator has called a pair one person. The older account comes first.
    pub(crate) decided: BTreeMap<(Index, Index), bool>,
    /// The same pairs, in both orders.
    partners: Pairs,
    /// The accounts whose address a provider has verified, each with whether it has replaced another verified one.
    pub(crate) verified: BTreeMap<Index, bool>,
    /// For each account that was given up, the one that was kept. Such a pair is `decided`.
    pub(crate) successors: BTreeMap<Index, Index>,
}

impl Duplicates {
    pub(crate) fn decide(&mut self, one: Index, other: Index, is_same: bool) {
        self.decided.insert(pair(one, other), is_same);
        self.partners.insert(one, other);
        self.partners.insert(other, one);
    }

    /// The accounts that were called the same person as this one, or another person.
    pub(crate) fn decided_with(&self, user: Index) -> impl Iterator<Item = Index> {
        self.partners.of(user)
    }

    pub(super) fn remove(&mut self, user: Index) {
        for other in self.partners.take(user) {
            self.partners.remove(other, user);
            self.decided.remove(&pair(user, other));
            if self.successors.get(&other) == Some(&user) {
                self.successors.remove(&other);
            }
        }
        self.verified.remove(&user);
        self.successors.remove(&user);
    }
}

pub(crate) fn pair(one: Index, other: Index) -> (Index, Index) {
    (one.min(other), one.max(other))
}
