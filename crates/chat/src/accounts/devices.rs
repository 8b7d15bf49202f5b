//! The devices of one account. A device is a session with all its renewals.
//!
//! The list is bounded, but a full list ends no session, because a script's logins would then log its owner out. The devices that
//! make room share one row instead, and can be ended together.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::{DeviceLabel, SessionKind};
use serde::{Deserialize, Serialize};

/// How many devices of an account have a row of their own.
const MAX_DEVICES: usize = 100;
/// A use is logged only if the last logged one is this long ago.
const USE_PRECISION: Duration = Duration::from_hours(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Device {
    pub(crate) label: DeviceLabel,
    /// Stands for a label that is erasable.
    pub(crate) sort: u8,
    pub(crate) first_seen: WallTime,
    pub(crate) last_used: WallTime,
    /// No renewal of its session works from then on.
    pub(crate) until: WallTime,
    /// Its row stays until then, because erasable uses may move `until` that far.
    pub(crate) kept_until: WallTime,
}

impl Device {
    pub(crate) const fn new(label: DeviceLabel, now: WallTime, until: WallTime) -> Self {
        Self { label, sort: 0, first_seen: now, last_used: now, until, kept_until: until }
    }

    /// A use in the future does not count, because the clock has been set back since.
    pub(crate) fn was_just_used(&self, now: WallTime) -> bool {
        now < self.last_used.plus(USE_PRECISION) && self.last_used < now.plus(USE_PRECISION)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Devices {
    pub(crate) by_session: BTreeMap<u64, Device>,
    /// Stands for all devices that have made room.
    pub(crate) older: Option<Device>,
}

impl Devices {
    /// The row that counts the uses of sessions without one. More sessions in use than there are rows would otherwise displace each
    /// other without end.
    pub(crate) fn shared_row(&self) -> Option<Device> {
        self.older.filter(|_| self.by_session.len() >= MAX_DEVICES)
    }

    pub(crate) fn expire(&mut self, now: WallTime) {
        self.by_session.retain(|_, device| now < device.kept_until);
        self.older.take_if(|older| older.until <= now);
    }

    /// If that session has no row of its own, it takes over the shared one.
    pub(super) fn keep_only(&mut self, session: u64) {
        let kept = self.by_session.get(&session).copied().or(self.older.take());
        self.by_session = kept.map(|device| (session, device)).into_iter().collect();
    }

    /// Adds a device, or updates it. Its first label stays, so that its owner still recognises it after a theft.
    pub(crate) fn note(&mut self, session: u64, seen: Device) {
        if !self.by_session.contains_key(&session) && self.by_session.len() >= MAX_DEVICES {
            self.make_room();
        }
        let device = self.by_session.entry(session).or_insert(seen);
        device.last_used = seen.last_used;
        device.until = device.until.max(seen.until);
        device.kept_until = device.kept_until.max(seen.until);
        if device.label == DeviceLabel::default() {
            device.label = seen.label;
        }
    }

    /// The least recently used device of the most frequent sort makes room, so a script displaces only its own logins.
    fn make_room(&mut self) {
        let sort_of = |session: u64, device: &Device| (SessionKind::of(session), device.label, device.sort);
        let mut counts = BTreeMap::<_, usize>::new();
        for (session, device) in &self.by_session {
            *counts.entry(sort_of(*session, device)).or_default() += 1;
        }
        let chosen = self
            .by_session
            .iter()
            .max_by_key(|(session, device)| (counts[&sort_of(**session, device)], Reverse(device.last_used)));
        let Some((&session, &device)) = chosen else { return };
        self.by_session.remove(&session);
        let older = self.older.get_or_insert(Device { label: DeviceLabel::default(), sort: 0, ..device });
        older.first_seen = older.first_seen.min(device.first_seen);
        older.last_used = older.last_used.max(device.last_used);
        older.until = older.until.max(device.kept_until);
        older.kept_until = older.until;
    }
}
