//! Lists the place every few minutes, to notice an object that is missing or has another size long before the next verification.

use std::collections::BTreeSet;

use papo_protocol::clock::WallTime;

use super::{Archiver, RETRY_PAUSE};
use crate::format::PieceRef;
use crate::objects::Sizes;
use crate::{Damage, Error, Fault};

#[derive(Default)]
pub(super) struct Inventory {
    /// The objects that a restore needs, as far as they were known when the last listing began.
    expected: Sizes,
    /// Those that were written or verified since, which that listing may lack.
    recent: Sizes,
    /// Objects that the next inspection must read.
    pub(super) suspects: BTreeSet<String>,
    due: Option<WallTime>,
    /// Whether there was an outage since the last listing began, which therefore proves nothing.
    is_outdated: bool,
    pub(super) failure: Option<String>,
}

impl Inventory {
    pub(super) fn add(&mut self, name: String, size: u64) {
        self.expected.remove(&name);
        self.recent.insert(name, size);
    }

    /// Adds an object that an inspection has seen. A known size stays, because the inspection may not have read the object.
    pub(super) fn add_if_unknown(&mut self, name: String, size: u64) {
        if !self.expected.contains_key(&name) {
            self.recent.entry(name).or_insert(size);
        }
    }

    pub(super) fn forget(&mut self, name: &str) {
        self.expected.remove(name);
        self.recent.remove(name);
    }
}

impl Archiver {
    /// Anything may happen to the place while the archiver cannot look. So it counts as whole only after the checks that were missed.
    pub(super) fn note_outage(&mut self) {
        const UNCHECKED: &str = "it is being checked after an outage";
        self.inventory.due = Some(self.now);
        self.inventory.is_outdated = true;
        self.inventory.failure = Some(UNCHECKED.to_owned());
        if self.schedule.is_verification_due(self.now) {
            self.schedule.interrupted = None;
            self.schedule.suspect(UNCHECKED);
        }
    }

    /// Returns false if no listing is due.
    pub(super) fn begin_listing(&mut self) -> bool {
        let inventory = &mut self.inventory;
        let next = self.now.plus(self.policy.list_every);
        if self.now < *inventory.due.get_or_insert(next) {
            return false;
        }
        inventory.due = Some(next);
        inventory.is_outdated = false;
        inventory.expected.append(&mut inventory.recent);
        true
    }

    pub(super) fn listed(&mut self, result: Result<Sizes, Error>) {
        let inventory = &mut self.inventory;
        if inventory.is_outdated {
            return;
        }
        self.writer.must_check = true;
        inventory.failure = result.as_ref().err().map(|error| format!("it cannot be listed: {error}"));
        let Ok(listed) = result else {
            inventory.due = Some(self.now.plus(RETRY_PAUSE));
            return;
        };
        let differing = inventory.expected.iter().filter(|(name, size)| listed.get(*name) != Some(size));
        let suspects: Vec<_> = differing.map(|(name, _)| name.clone()).collect();
        if let Some(name) = suspects.last() {
            let fault = if listed.contains_key(name) { Fault::Changed } else { Fault::Missing };
            self.schedule.suspect(Damage { name: name.clone(), fault });
        }
        for name in suspects {
            inventory.forget(&name);
            inventory.suspects.insert(name);
        }
        let is_beyond_chat =
            |name: &str| PieceRef::parse(name).is_some_and(|it| it.first > self.applied.max(self.index()));
        if listed.keys().any(|name| is_beyond_chat(name) && !self.garbage.contains(name)) {
            self.place_has_changed();
        }
    }
}
