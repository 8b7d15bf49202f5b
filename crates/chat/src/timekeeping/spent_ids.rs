//! The ids of ended sessions or of used invitations. A clock that is set back must not revive them.

use std::collections::{BTreeMap, VecDeque};

use papo_protocol::clock::WallTime;
use serde::{Deserialize, Serialize};

/// How many ids are remembered after they have expired.
const EXPIRED: usize = 256;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SpentIds {
    /// When each one expires.
    until: BTreeMap<u64, WallTime>,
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
        self.until.insert(id, until).is_none()
    }

    pub(crate) fn expire(&mut self, now: WallTime) {
        self.expired.extend(self.until.iter().filter(|(_, until)| **until <= now).map(|(id, _)| id));
        self.expired.drain(..self.expired.len().saturating_sub(EXPIRED));
        self.until.retain(|_, until| *until > now);
    }
}
