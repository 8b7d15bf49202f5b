use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};
use crate::{DeviceId, DeviceProgram, DeviceSystem, SessionClaims, SessionKind};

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
    /// Whether some devices may be missing, as after a restore. `end_device` with the id `older` ends them.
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
