use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Checks that the asker may be in a call, and stops its ringing for them. A gateway asks this before it connects a browser.
///
/// It needs a session, so a token cannot request it.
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
