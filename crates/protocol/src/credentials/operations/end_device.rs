use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Logs out one of the author's devices, and stops its streams and pushes.
///
/// A token cannot request it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EndDevice {
    /// An `id` from `devices`, or `older` for all sessions without a row of their own, except that of this request.
    #[schemars(with = "String")]
    pub id: DeviceId,
    /// The session of the request. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub asker: Option<SessionClaims>,
}

/// Names a row of the list of devices. It is a string, because programs that read numbers as floats would round it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub enum DeviceId {
    /// The session with this id.
    Session(u64),
    /// All sessions without a row of their own.
    Older,
}

impl TryFrom<String> for DeviceId {
    type Error = &'static str;

    fn try_from(id: String) -> Result<Self, Self::Error> {
        if id == "older" {
            return Ok(Self::Older);
        }
        u64::from_str_radix(&id, 16)
            .map(Self::Session)
            .map_err(|_| "expected an id from `devices`, or `older`")
    }
}

/// Leaves out the asker's session, which may be renewed between two attempts.
impl Hash for EndDevice {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.id.hash(state);
    }
}

impl EndDevice {
    /// The request to end that device.
    pub const fn new(id: DeviceId) -> Self {
        Self { id, asker: None }
    }
}

impl OperationHandler for EndDevice {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.asker = Some(*session);
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let sessions = ConflictKey::Sessions.of_user(author);
        let ended = match self.id {
            DeviceId::Session(session) => sessions.keyed(&session),
            DeviceId::Older => sessions,
        };
        Effects::new().also(MergeRule::Revoke, ended)
    }
}

impl From<DeviceId> for String {
    fn from(id: DeviceId) -> Self {
        match id {
            DeviceId::Session(session) => format!("{session:016x}"),
            DeviceId::Older => "older".to_owned(),
        }
    }
}
