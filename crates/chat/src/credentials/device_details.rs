//! The erasable part of the lists of devices: what each device says that it is, and when it was last used.
//!
//! Applying must not depend on these texts. So the rows themselves, which decide what `end_device` ends, stay in the log as they are. A row
//! is kept a month longer than it is shown, so that the uses of a month need no entry that names their account.

use std::collections::BTreeMap;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, Text};
use papo_protocol::operation::{ListDevice, NoteDeviceUse};
use papo_protocol::{DeviceLabel, SESSION_LIFETIME, SessionClaims, SessionKind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::accounts::devices::{Device, Devices};
use crate::erasable_text::{ErasableText, Texts};
use crate::{ChatState, credentials};

/// The details of all devices, by user and session.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct DeviceDetails {
    labels: BTreeMap<(Index, u64), Detail<DeviceLabel>>,
    uses: BTreeMap<(Index, u64), Detail<DeviceUse>>,
}

/// Leaves out the uses. A replica that learned one after its erasure does not even know whose it was.
impl PartialEq for DeviceDetails {
    fn eq(&self, other: &Self) -> bool {
        let entries =
            |details: &Self| Vec::from_iter(details.labels.iter().map(|(key, label)| (*key, label.entry)));
        entries(self) == entries(other)
    }
}

impl Eq for DeviceDetails {}

/// A value that an entry holds as an erasable text.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(bound = "")]
struct Detail<T> {
    entry: Index,
    #[serde(skip, default = "Option::default")]
    value: Option<T>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct DeviceUse {
    user: Index,
    session: u64,
    at: WallTime,
    /// No renewal of the session works from then on.
    until: WallTime,
}

impl<T: DeserializeOwned> Detail<T> {
    fn read(entry: Index, text: Option<&str>) -> Self {
        Self { entry, value: text.and_then(|text| serde_json::from_str(text).ok()) }
    }

    fn load(&mut self, texts: &mut Texts<'_>, key: &str) -> Option<()> {
        let mut text = ErasableText::new(self.entry, &"".into());
        texts.fill(&mut text, key)?;
        *self = Self::read(self.entry, Some(&text.text));
        Some(())
    }
}

fn to_text(value: &impl Serialize) -> Text {
    serde_json::to_string(value).expect("it is plain data").into()
}

impl DeviceDetails {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.labels.values_mut().try_for_each(|label| label.load(texts, "label"))?;
        self.uses.values_mut().try_for_each(|used| used.load(texts, "text"))
    }

    fn complete(&self, key: (Index, u64), mut device: Device) -> Device {
        if let Some(label) = self.labels.get(&key).and_then(|label| label.value) {
            device.label = label;
        }
        if let Some(used) = self.uses.get(&key).and_then(|used| used.value) {
            device.last_used = used.at;
            device.until = device.until.max(used.until);
        }
        device
    }

    /// Removes those of the user's details whose sessions are not `kept`, and returns their entries.
    fn remove_others(&mut self, user: Index, is_kept: impl Fn(u64) -> bool) -> Vec<Index> {
        let own = (user, 0)..=(user, u64::MAX);
        let labels = self.labels.extract_if(own.clone(), |(_, session), _| !is_kept(*session));
        let uses = self.uses.extract_if(own, |(_, session), _| !is_kept(*session));
        labels.map(|(_, label)| label.entry).chain(uses.map(|(_, used)| used.entry)).collect()
    }
}

/// The row of a session, with its details. Applying must not use this.
pub(crate) fn device(chat: &ChatState, user: Index, session: u64) -> Option<Device> {
    let row = chat.accounts.devices(user)?.by_session.get(&session)?;
    Some(chat.credentials.device_details.complete((user, session), *row))
}

/// The same for all rows of the user.
pub(super) fn devices_with_details(chat: &ChatState, user: Index) -> Devices {
    let mut devices = chat.accounts.devices(user).cloned().unwrap_or_default();
    for (session, device) in &mut devices.by_session {
        *device = chat.credentials.device_details.complete((user, *session), *device);
    }
    devices
}

/// The write that gives a session its row, or keeps that for longer.
pub(super) fn listing_of(chat: &ChatState, session: SessionClaims, label: DeviceLabel) -> ListDevice {
    if label == DeviceLabel::default() {
        return ListDevice { session: Some(session), sort: 0, label: None };
    }
    let rows = devices_with_details(chat, session.user).by_session;
    let of_label = rows.values().find(|device| device.label == label && device.sort != 0);
    let unused = || (1..=u8::MAX).find(|sort| rows.values().all(|device| device.sort != *sort));
    let sort = of_label.map(|device| device.sort).or_else(unused).unwrap_or_default();
    ListDevice { session: Some(session), sort, label: Some(to_text(&label)) }
}

/// The write that notes a use of this device at that time.
pub(super) fn use_of(session: &SessionClaims, device: &Device, at: WallTime) -> NoteDeviceUse {
    let until = device.until.max(session.listed_until(at));
    NoteDeviceUse { text: to_text(&DeviceUse { user: session.user, session: session.id, at, until }) }
}

pub(super) fn list_device(chat: &mut ChatState, listing: &ListDevice, index: Index) {
    let is_label_kept = listing.session.is_some_and(|session| list_session(chat, &session, listing, index));
    if listing.label.is_some() && !is_label_kept {
        chat.erasures.push(ErasableData::Text(index));
    }
}

/// Returns whether the device has got its label. Its first one stays, so that its owner still recognises it after a theft.
fn list_session(chat: &mut ChatState, session: &SessionClaims, listing: &ListDevice, index: Index) -> bool {
    credentials::note_device(chat, session, DeviceLabel::default());
    erase_details_without_rows(chat, session.user);
    let devices = chat.accounts.devices_mut(session.user);
    let Some(device) = devices.and_then(|devices| devices.by_session.get_mut(&session.id)) else {
        return false;
    };
    if SessionKind::of(session.id) != SessionKind::SignOn {
        device.kept_until = device.kept_until.max(device.until.plus(SESSION_LIFETIME));
    }
    let (key, labels) = ((session.user, session.id), &mut chat.credentials.device_details.labels);
    let lacks_label = device.label == DeviceLabel::default() && !labels.contains_key(&key);
    let Some(label) = listing.label.as_ref().filter(|_| lacks_label) else { return false };
    device.sort = listing.sort;
    labels.insert(key, Detail::read(index, label.as_str()));
    true
}

/// A note that is erased already has been replaced by a later one, or has lost its device.
pub(super) fn note_device_use(chat: &mut ChatState, text: &Text, index: Index) {
    let note = Detail::<DeviceUse>::read(index, text.as_str());
    let key = note.value.map(|used| (used.user, used.session));
    let needless = match key.filter(|(user, session)| chat.accounts.has_device(*user, *session)) {
        Some(key) => chat.credentials.device_details.uses.insert(key, note).map(|earlier| earlier.entry),
        None => Some(index),
    };
    chat.erasures.extend(needless.map(ErasableData::Text));
}

pub(super) fn erase_details_without_rows(chat: &mut ChatState, user: Index) {
    let has_row = |session| chat.accounts.has_device(user, session);
    let entries = chat.credentials.device_details.remove_others(user, has_row);
    chat.erasures.extend(entries.into_iter().map(ErasableData::Text));
}

pub(crate) fn erase_device_details(chat: &mut ChatState, user: Index) {
    let entries = chat.credentials.device_details.remove_others(user, |_| false);
    chat.erasures.extend(entries.into_iter().map(ErasableData::Text));
}
