//! Keeps the [lists of devices](crate::chat::accounts::devices) complete.
//!
//! A session is signed, and works without a row. So **a servidor hands out no session before its row is in the log**. Only sessions from
//! before an upgrade or a restore can lack one, and they get it when they are used.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::chat::accounts::devices::Device;
use crate::chat::operation::NoteDevices;
use crate::chat::{ChatState, DeviceLabel, SESSION_LIFETIME, SessionClaims, SessionKind};
use crate::clock::WallTime;
use crate::log::Index;

/// The cluster version from which on devices are listed.
pub(in crate::chat) const DEVICES_VERSION: u32 = 5;
/// A row outlasts its session by this, so that a renewal waits for the log only after a day without use.
const RENEWAL_MARGIN: Duration = Duration::from_hours(24);

/// Sessions may have been given out of which the log knows nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct UnknownSessions {
    /// They began before this entry.
    before: Index,
    /// They have expired by then.
    until: WallTime,
}

impl ChatState {
    /// What must be in the log before a reply hands out that new or renewed session, if anything.
    pub fn note_before_giving(&self, session: &str, label: DeviceLabel) -> Option<NoteDevices> {
        let session =
            self.session_key()?.read(session).filter(|session| self.lists_devices_of(session.user))?;
        let device = self.accounts.devices(session.user)?.by_session.get(&session.id);
        let is_listed = device.is_some_and(|device| {
            let gains_label = device.label == DeviceLabel::default() && label != device.label;
            session.until <= device.until && !gains_label
        });
        (!is_listed).then(|| NoteDevices::new(vec![session], label))
    }

    /// Returns the content of a valid session whose use the log should get.
    pub fn unnoted_use(&self, session: &str, now: WallTime) -> Option<SessionClaims> {
        // Every request passes here, so the signature is checked last.
        SessionClaims::parse(session).filter(|claimed| self.lacks_use(claimed, now))?;
        self.verify_session(session, now)
    }

    /// Whether the log has no recent use of that session.
    pub fn lacks_use(&self, session: &SessionClaims, now: WallTime) -> bool {
        self.accounts.devices(session.user).is_some_and(|devices| !devices.knows_use(session.id, now))
            && self.lists_devices_of(session.user)
    }

    /// A name without a password has only the session of its first login, which cannot end.
    fn lists_devices_of(&self, user: Index) -> bool {
        self.cluster_version() >= DEVICES_VERSION && self.accounts.is_protected(user)
    }

    /// Lists a session as used now, unless it has ended.
    pub(super) fn note_device(&mut self, session: &SessionClaims, label: DeviceLabel) {
        let (now, erasing_time) = (self.wall_time(), self.erasing_time());
        if !self.accounts.is_valid(session, now) {
            return;
        }
        let Some(devices) = self.accounts.devices_mut(session.user) else { return };
        devices.expire(erasing_time);
        let until = if SessionKind::of(session.id) == SessionKind::SignOn {
            session.until
        } else {
            // A session in use may be renewed, or subscribe to pushes, for a whole lifetime from now.
            session.until.max(now.plus(SESSION_LIFETIME)).plus(RENEWAL_MARGIN)
        };
        devices.note(session.id, Device { label, first_seen: now, last_used: now, until });
    }

    /// Notes that an earlier release, or the original of a restored chat, may have given out or renewed sessions until now.
    pub(in crate::chat) fn expect_unknown_sessions(&mut self) {
        let until = self.latest_time().plus(SESSION_LIFETIME).plus(RENEWAL_MARGIN);
        self.logins.unknown_sessions = Some(UnknownSessions { before: self.last_applied() + 1, until });
        for (session, device) in self.accounts.all_devices_mut().flat_map(|devices| &mut devices.by_session) {
            if SessionKind::of(*session) != SessionKind::SignOn {
                device.until = device.until.max(until);
            }
        }
    }

    pub(in crate::chat) fn has_devices(&self, user: Index) -> bool {
        self.accounts.devices(user).is_some_and(|devices| !devices.by_session.is_empty())
    }

    /// Whether a device that no row stands for may still have a session of the user, or get their pushes.
    pub(super) fn may_lack_devices(&self, user: Index, now: WallTime) -> bool {
        let Some(devices) = self.accounts.devices(user).filter(|_| self.lists_devices_of(user)) else {
            return false;
        };
        let has_unknown = self.logins.unknown_sessions.is_some_and(|unknown| {
            now < unknown.until && self.accounts.sessions_from(user).is_some_and(|from| from < unknown.before)
        });
        // A backup brings subscriptions without their sessions.
        let mut pushed = self.pushed_sessions(user).filter(|(_, until)| now < *until);
        has_unknown
            || devices.older.is_none()
                && pushed.any(|(session, _)| !devices.by_session.contains_key(&session))
    }
}
