use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::RegistrationRule;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the invitation links that can still be used. Only administrators may ask.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Invitations {
    /// The servidor's `--registration`. Set by the servidor.
    #[serde(skip)]
    pub registration_flag: RegistrationRule,
}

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
    /// How many of its limited places wait for people who were mailed, if any do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reserved: Option<u32>,
    /// The present names of the channels in which its users are guests, if they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_of: Option<Vec<String>>,
    /// When these guests are deactivated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<String>,
    /// Why nobody can register with it at present: `registration_closed`, `passwords_off` or `places_reserved`. It works again
    /// when that changes, unless it is revoked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<String>,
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
