//! Keeps the [lists of devices](crate::accounts::devices) complete.
//!
//! A session is signed, and works without a row. So **a servidor hands out no session before its row is in the log**. Only sessions from
//! before an upgrade or a restore can lack one, and they get it when they are used.

use papo_protocol::clock::WallTime;
use papo_protocol::credentials::devices::RENEWAL_MARGIN;
use papo_protocol::log::Index;
use papo_protocol::operation::NoteDevices;
use papo_protocol::{DeviceLabel, Operation, SESSION_LIFETIME, SessionClaims, SessionKind};
use serde::{Deserialize, Serialize};

use crate::accounts::devices::Device;
use crate::{ChatState, credentials, timekeeping};

/// The most uses in one entry of cluster version 5.
const BATCH_SIZE: usize = 256;

/// Sessions may have been given out of which the log knows nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnknownSessions {
    /// They began before this entry.
    before: Index,
    /// They have expired by then.
    until: WallTime,
}

/// What must be in the log before a reply hands out that new or renewed session, if anything.
pub fn note_before_giving(chat: &ChatState, session: &str, label: DeviceLabel) -> Option<Operation> {
    let session =
        chat.accounts.session_key()?.read(session).filter(|session| lists_devices_of(chat, session.user))?;
    let is_labelled = |device: &Device| device.label != DeviceLabel::default() || label == device.label;
    let device = credentials::device(chat, session.user, session.id).filter(is_labelled);
    if device.is_some_and(|device| session.until <= device.until) {
        return None;
    }
    if !chat.cluster.rules().erases_devices() {
        return Some(NoteDevices::new(vec![session], label).into());
    }
    let renewed_at = session.until.shifted(-i64::try_from(SESSION_LIFETIME.as_nanos()).unwrap_or(i64::MAX));
    Some(match device.filter(|device| session.listed_until(renewed_at) <= device.kept_until) {
        Some(device) => credentials::use_of(&session, &device, renewed_at).into(),
        None => credentials::listing_of(chat, session, label).into(),
    })
}

/// The writes that log these uses, unless the log has recent ones.
pub fn notes_of_uses(chat: &ChatState, mut sessions: Vec<SessionClaims>, now: WallTime) -> Vec<Operation> {
    sessions.retain(|session| lacks_use(chat, session, now));
    if !chat.cluster.rules().erases_devices() {
        let note = |batch: &[SessionClaims]| NoteDevices::new(batch.to_vec(), DeviceLabel::default()).into();
        return sessions.chunks(BATCH_SIZE).map(note).collect();
    }
    let mut notes = Vec::new();
    for session in sessions {
        let device = credentials::device(chat, session.user, session.id);
        if device.is_none_or(|device| device.kept_until < session.listed_until(now)) {
            notes.push(credentials::listing_of(chat, session, DeviceLabel::default()).into());
        }
        notes.extend(device.map(|device| Operation::from(credentials::use_of(&session, &device, now))));
    }
    notes
}

/// Returns the content of a valid session whose use the log should get.
pub fn unnoted_use(chat: &ChatState, session: &str, now: WallTime) -> Option<SessionClaims> {
    // Every request passes here, so the signature is checked last.
    SessionClaims::parse(session).filter(|claimed| lacks_use(chat, claimed, now))?;
    credentials::verify_session(chat, session, now)
}

/// Whether the log has no recent use of that session.
fn lacks_use(chat: &ChatState, session: &SessionClaims, now: WallTime) -> bool {
    let Some(devices) = chat.accounts.devices(session.user) else { return false };
    let row = credentials::device(chat, session.user, session.id).or_else(|| devices.shared_row());
    !row.is_some_and(|device| device.was_just_used(now)) && lists_devices_of(chat, session.user)
}

/// A name without a password has only the session of its first login, which cannot end.
fn lists_devices_of(chat: &ChatState, user: Index) -> bool {
    chat.cluster.rules().lists_devices() && chat.accounts.is_protected(user)
}

/// Lists a session as used now, unless it has ended.
pub(super) fn note_device(chat: &mut ChatState, session: &SessionClaims, label: DeviceLabel) {
    let (now, erasing_time) = (timekeeping::wall_time(chat), timekeeping::erasing_time(chat));
    if !chat.accounts.is_valid(session, now) {
        return;
    }
    let Some(devices) = chat.accounts.devices_mut(session.user) else { return };
    devices.expire(erasing_time);
    devices.note(session.id, Device::new(label, now, session.listed_until(now)));
}

/// Keeps the row of a session for as long as it gets pushes, so that its owner can still end those.
pub(super) fn keep_device_until(chat: &mut ChatState, user: Index, session: u64, until: WallTime) {
    let devices = chat.accounts.devices_mut(user);
    if let Some(device) = devices.and_then(|devices| devices.by_session.get_mut(&session)) {
        device.kept_until = device.kept_until.max(until);
    }
}

/// Notes that an earlier release, or the original of a restored chat, may have given out or renewed sessions until now.
pub(crate) fn expect_unknown_sessions(chat: &mut ChatState) {
    let until = timekeeping::latest_time(chat).plus(SESSION_LIFETIME).plus(RENEWAL_MARGIN);
    chat.credentials.unknown_sessions = Some(UnknownSessions { before: chat.last_applied() + 1, until });
    for (session, device) in chat.accounts.all_devices_mut().flat_map(|devices| &mut devices.by_session) {
        if SessionKind::of(*session) != SessionKind::SignOn {
            device.until = device.until.max(until);
            device.kept_until = device.kept_until.max(until);
        }
    }
}

pub(crate) fn has_devices(chat: &ChatState, user: Index) -> bool {
    chat.accounts.devices(user).is_some_and(|devices| !devices.by_session.is_empty())
}

/// Whether a device that no row stands for may still have a session of the user, or get their pushes.
pub(super) fn may_lack_devices(chat: &ChatState, user: Index, now: WallTime) -> bool {
    let Some(devices) = chat.accounts.devices(user).filter(|_| lists_devices_of(chat, user)) else {
        return false;
    };
    let has_unknown = chat.credentials.unknown_sessions.is_some_and(|unknown| {
        now < unknown.until && chat.accounts.sessions_from(user).is_some_and(|from| from < unknown.before)
    });
    // A backup brings subscriptions without their sessions.
    let mut pushed = chat.credentials.pushed_sessions(user).filter(|(_, until)| now < *until);
    has_unknown
        || devices.older.is_none() && pushed.any(|(session, _)| !devices.by_session.contains_key(&session))
}
