use std::cmp::Reverse;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::devices::Device;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{DeviceId, DeviceLabel, DeviceProgram, DeviceSystem, Refusal, SessionClaims, SessionKind};
use crate::clock::timestamp;

/// Lists the devices on which the asker is logged in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListDevices {
    /// The session of the request, unless that has a token. Only a servidor sets it.
    #[serde(skip)]
    pub asker: Option<SessionClaims>,
}

/// The devices of an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DeviceList {
    /// The asking device first, and then the most recently used. Beyond 100, a last row with the id `older` stands for the rest.
    pub devices: Vec<DeviceInfo>,
    /// Whether devices from before an upgrade or a restore may be missing. `end_device` with the id `older` ends them.
    pub incomplete: bool,
}

/// One device.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DeviceInfo {
    /// What ends it.
    #[schemars(with = "String")]
    pub id: DeviceId,
    /// Whether it has sent this request.
    pub current: bool,
    /// How it has logged in. The row `older` lacks this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub login: Option<SessionKind>,
    /// Its browser or program, by its own word.
    pub program: DeviceProgram,
    /// Its system, by its own word.
    pub system: DeviceSystem,
    /// When it entered the list, which is usually at its login.
    pub first_seen: String,
    /// When it was last used. That may have been up to an hour later.
    pub last_used: String,
}

impl DeviceInfo {
    fn new(session: Option<u64>, device: &Device, current: bool) -> Self {
        Self {
            id: session.map_or(DeviceId::Older, DeviceId::Session),
            current,
            login: session.map(SessionKind::of),
            program: device.label.program,
            system: device.label.system,
            first_seen: timestamp::format(device.first_seen),
            last_used: timestamp::format(device.last_used),
        }
    }
}

impl QueryHandler for ListDevices {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for ListDevices {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, now) = (asker.user()?, asker.time);
        let mut known = asker.chat.devices_with_details(user);
        known.expire(now);
        known.by_session.retain(|_, device| now < device.until);
        if let Some(SessionClaims { id, until, .. }) = self.asker {
            known.note(id, Device::new(DeviceLabel::default(), now, until));
        }
        let is_current = |session| self.asker.is_some_and(|own| own.id == session);
        let mut listed = Vec::from_iter(known.by_session);
        listed.sort_by_key(|(session, device)| Reverse((is_current(*session), device.last_used)));
        let devices = listed
            .iter()
            .map(|(session, device)| DeviceInfo::new(Some(*session), device, is_current(*session)))
            .chain(known.older.map(|older| DeviceInfo::new(None, &older, false)))
            .collect();
        let incomplete = asker.chat.may_lack_devices(user, now);
        Ok(Plan::Reply(QueryReply::ListDevices(Box::new(DeviceList { devices, incomplete }))))
    }
}
