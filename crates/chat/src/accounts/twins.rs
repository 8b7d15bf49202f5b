//! Pairs of accounts that may belong to one person. *Twins* are those that a verified address or an administrator has confirmed.

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Duplicates {
    /// Whether an administrator has called a pair one person. The older account comes first.
    pub(crate) decided: BTreeMap<(Index, Index), bool>,
    /// The accounts whose address a provider has verified, each with whether it has replaced another verified one.
    pub(crate) verified: BTreeMap<Index, bool>,
    /// For each account that was given up, the one that was kept.
    pub(crate) successors: BTreeMap<Index, Index>,
}

impl Duplicates {
    pub(super) fn remove(&mut self, user: Index) {
        self.decided.retain(|(one, other), _| *one != user && *other != user);
        self.verified.remove(&user);
        self.successors.retain(|one, other| *one != user && *other != user);
    }
}

pub(crate) fn pair(one: Index, other: Index) -> (Index, Index) {
    (one.min(other), one.max(other))
}
