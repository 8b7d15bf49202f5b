use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the accounts whose address or login a recovery has suspended. Administrators and operators get all, and others only their own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListSuspensions {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
}

/// A page of suspensions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SuspensionPage {
    /// In the order of `people`.
    pub suspensions: Vec<Suspension>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// What waits for `reinstate` in one account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Suspension {
    /// The account.
    pub user: String,
    /// Whether its e-mail address is suspended.
    pub address: bool,
    /// Whether its login of single sign-on is suspended.
    pub login: bool,
}

impl QueryHandler for ListSuspensions {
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
