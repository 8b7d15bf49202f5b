use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the invitation links that can still be used. Only administrators may ask.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Invitations {}

/// Invitation links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OpenInvitations {
    /// Oldest first.
    pub invitations: Vec<OpenInvitation>,
}

/// One invitation link.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OpenInvitation {
    /// What revokes it.
    pub id: u64,
    /// What people log in with.
    pub invitation: String,
    /// Its author.
    pub by: String,
    /// When it was created.
    pub created: String,
    /// When it expires, if ever.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
    /// How many people may use it, if that is limited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uses: Option<u32>,
    /// How many have used it.
    pub used: u32,
    /// The present names of the channels in which its users are guests, if they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_of: Option<Vec<String>>,
    /// When these guests are deactivated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<String>,
}

impl QueryHandler for Invitations {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
