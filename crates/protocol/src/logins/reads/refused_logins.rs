use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::matching::identify::Doubt;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the single sign-ons that wait for a decision. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RefusedLogins {}

/// The refused logins of the last 30 days.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RefusedLoginList {
    /// The newest first, and at most 200.
    pub logins: Vec<RefusedLogin>,
}

/// One refused login. The person may have chosen its names, and an address that is not verified.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RefusedLogin {
    /// What `connect_login` and `dismiss_login` name it by.
    pub identity: String,
    /// When it was refused.
    pub timestamp: String,
    /// Why.
    pub reason: Doubt,
    /// The account that may be theirs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    /// Their address at the provider.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether the provider vouches for that address.
    pub verified: bool,
    /// The name with which they log in there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_name: Option<String>,
    /// Their full name there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub display_name: Option<String>,
    /// Whether a recovery has suspended it for that account. Only `reinstate` gives it back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub suspended: bool,
}

impl QueryHandler for RefusedLogins {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
