//! The ids of ended sessions or of used invitations. A clock that is set back must not revive them.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use papo_protocol::clock::WallTime;
use serde::{Deserialize, Serialize};

/// How many ids are remembered after they have expired.
const EXPIRED: usize = 256;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SpentIds {
    /// When each one expires.
    until: BTreeMap<u64, WallTime>,
    by_end: BTreeSet<(WallTime, u64)>,
    expired: VecDeque<u64>,
}

impl SpentIds {
    /// Whether the id is spent, and has not expired.
    pub(crate) fn has(&self, id: u64) -> bool {
        self.until.contains_key(&id)
    }

    /// Whether the id was spent. Applying an entry must not ask this, because earlier releases forgot what had expired.
    pub(crate) fn remembers(&self, id: u64) -> bool {
        self.has(id) || self.expired.contains(&id)
    }

    /// Returns false if it [has](Self::has) the id already.
    pub(crate) fn insert(&mut self, id: u64, until: WallTime) -> bool {
        let before = self.until.insert(id, until);
        if let Some(before) = before {
            self.by_end.remove(&(before, id));
        }
        self.by_end.insert((until, id));
        before.is_none()
    }

    pub(crate) fn expire(&mut self, now: WallTime) {
        let due: BTreeSet<_> =
            self.by_end.extract_if(..=(now, u64::MAX), |_| true).map(|(_, id)| id).collect();
        for id in due {
            self.until.remove(&id);
            self.expired.push_back(id);
        }
        self.expired.drain(..self.expired.len().saturating_sub(EXPIRED));
    }
}
