use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells what a browser needs to subscribe to Web Push, and whether it has to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PushStatus {
    /// The endpoint that the browser has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    /// The session of the request, unless that has a token. Only a servidor sets it.
    #[serde(skip)]
    pub asker: Option<SessionClaims>,
}

/// The state of Web Push.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PushInfo {
    /// The public VAPID key, in base64url. The servidor adds it if it sends pushes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// Whether the endpoint is stored for the asker's session, and needs no renewal yet.
    pub subscribed: bool,
}

impl QueryHandler for PushStatus {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
