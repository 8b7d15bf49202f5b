use std::cmp::Reverse;

use papo_protocol::clock::timestamp;
use papo_protocol::query::{DeviceInfo, DeviceList, ListDevices, QueryReply};
use papo_protocol::{DeviceId, DeviceLabel, Refusal, SessionClaims, SessionKind};

use crate::accounts::devices::Device;
use crate::credentials;
use crate::query::{Asker, Plan, QueryRule};

fn device_info(session: Option<u64>, device: &Device, current: bool) -> DeviceInfo {
    DeviceInfo {
        id: session.map_or(DeviceId::Older, DeviceId::Session),
        current,
        login: session.map(SessionKind::of),
        program: device.label.program,
        system: device.label.system,
        first_seen: timestamp::format(device.first_seen),
        last_used: timestamp::format(device.last_used),
    }
}

impl QueryRule for ListDevices {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, now) = (asker.user()?, asker.time);
        let mut known = credentials::devices_with_details(asker.chat, user);
        known.expire(now);
        let pushed = asker.chat.credentials.pushed_sessions(user).filter(|(_, until)| now < *until);
        let pushed: Vec<_> = pushed.map(|(session, _)| session).collect();
        known.by_session.retain(|session, device| now < device.until || pushed.contains(session));
        if let Some(SessionClaims { id, until, .. }) = self.asker {
            known.note(id, Device::new(DeviceLabel::default(), now, until));
        }
        let is_current = |session| self.asker.is_some_and(|own| own.id == session);
        let mut listed = Vec::from_iter(known.by_session);
        listed.sort_by_key(|(session, device)| Reverse((is_current(*session), device.last_used)));
        let devices = listed
            .iter()
            .map(|(session, device)| device_info(Some(*session), device, is_current(*session)))
            .chain(known.older.map(|older| device_info(None, &older, false)))
            .collect();
        let incomplete = credentials::may_lack_devices(asker.chat, user, now);
        Ok(Plan::Reply(QueryReply::ListDevices(Box::new(DeviceList { devices, incomplete }))))
    }
}
