use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::ending::{EndedSessions, Ending};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, DeviceLabel, Refusal, SessionClaims};
use crate::log::NameRef;

/// Logs out one of the author's devices, and stops its streams and pushes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EndDevice {
    /// An `id` from `devices`, or `older` for all sessions without a row of their own, except that of this request.
    #[schemars(with = "String")]
    pub id: DeviceId,
    /// The session of the request. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    asker: Option<SessionClaims>,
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

impl From<DeviceId> for String {
    fn from(id: DeviceId) -> Self {
        match id {
            DeviceId::Session(session) => format!("{session:016x}"),
            DeviceId::Older => "older".to_owned(),
        }
    }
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

    fn end_one(&self, chat: &mut ChatState, context: ApplyContext, session: u64) -> Result<(), Refusal> {
        let user = context.author;
        if !chat.accounts.has_device(user, session) && self.asker.is_none_or(|asker| asker.id != session) {
            return Err(Refusal::NoSuchDevice);
        }
        chat.accounts.end(user, session, chat.erasing_time(), chat.latest_time());
        chat.end(Ending::Sessions(user, EndedSessions::One(session)));
        Ok(())
    }

    fn end_older(&self, chat: &mut ChatState, context: ApplyContext) {
        let user = context.author;
        if let Some(asker) = &self.asker {
            chat.note_device(asker, DeviceLabel::default());
        }
        chat.accounts.end_unlisted(user, context.index);
        for (session, _) in chat.pushed_sessions(user).collect::<Vec<_>>() {
            if !chat.accounts.has_device(user, session) {
                chat.end(Ending::Sessions(user, EndedSessions::One(session)));
            }
        }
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
        let sessions = Matter::Sessions.of_user(author);
        let ended = match self.id {
            DeviceId::Session(session) => sessions.keyed(&session),
            DeviceId::Older => sessions,
        };
        Effects::new().also(Ruling::Revoke, ended)
    }
}

impl Rule for EndDevice {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // A restore brings no sessions, but an earlier one may have brought their subscriptions.
        if context.is_restored {
            if let DeviceId::Session(session) = self.id {
                chat.end(Ending::Sessions(context.author, EndedSessions::One(session)));
            }
            return Ok(());
        }
        context.require_native()?;
        chat.require_protected(context.author)?;
        // The asker's session may have ended after it was checked.
        if self.asker.is_some_and(|asker| !chat.accounts.is_valid(&asker, chat.wall_time())) {
            return Err(Refusal::NotAuthenticated);
        }
        match self.id {
            DeviceId::Session(session) => self.end_one(chat, context, session)?,
            DeviceId::Older => self.end_older(chat, context),
        }
        chat.recheck_sessions(context.author, context.index);
        Ok(())
    }
}

impl Consequences for EndDevice {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let ended = if self.id == DeviceId::Older { "their older sessions" } else { "a device" };
        Some(format!("{} logged out {ended}", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
