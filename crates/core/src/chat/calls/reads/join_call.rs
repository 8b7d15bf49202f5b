use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::calls::rooms::{Identity, Room};
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{Refusal, SessionClaims};
use crate::log::Index;

/// Checks that the asker may be in a call, and stops its ringing for them. A gateway asks this before it connects a browser.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct JoinCall {
    /// The index of the call's message. Without it, an administrator gets a test call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<Index>,
    /// Tells the tabs of one session apart.
    #[serde(default)]
    pub tab: u32,
    /// The session of the request, unless that has a token. Only a servidor sets it.
    #[serde(skip)]
    pub asker: Option<SessionClaims>,
}

impl JoinCall {
    /// The request, without what the servidor sets.
    pub const fn new(call: Option<Index>, tab: u32) -> Self {
        Self { call, tab, asker: None }
    }
}

/// Where a gateway connects a browser, and as whom. None of it is a secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CallAdmission {
    /// The name of the room in LiveKit.
    pub room: String,
    /// The identity of the participant there.
    pub identity: String,
    /// The asker's name.
    pub user: String,
}

impl QueryHandler for JoinCall {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for JoinCall {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user()?;
        let room = self.call.map_or(Room::Test(user), Room::Call);
        let name =
            chat.room_name(room).filter(|_| asker.live.are_calls_available(chat)).ok_or(Refusal::NoCalls)?;
        let identity = Identity::new(&self.asker.ok_or(Refusal::Denied)?, self.tab);
        if !chat.admits_to_room(room, identity, asker.time) {
            return Err(if self.call.is_some() { Refusal::NoSuchCall } else { Refusal::Denied });
        }
        if let Some(call) = self.call {
            asker.live.change(|live| live.calls.attendance(call).admit(user, asker.now));
        }
        let user = chat.user_names().display(user).to_owned();
        let admission = CallAdmission { room: name, identity: identity.to_string(), user };
        Ok(Plan::Reply(QueryReply::JoinCall(Box::new(admission))))
    }
}
