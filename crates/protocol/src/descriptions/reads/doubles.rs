use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::twins::Likeness;
use crate::log::{NameKind, NameRef};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists pairs of accounts that may belong to one person. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Doubles {
    /// Lists only the pairs of this account, with every duplicate that its deactivation would reach.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
}

/// The pairs of which at least one account is active, and none was given up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DoubleList {
    /// At most 200. Those that nobody has decided come first.
    pub doubles: Vec<Double>,
    /// How many there are.
    pub total: usize,
}

/// One pair.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Double {
    /// The older account.
    pub user: String,
    /// The newer one.
    pub other: String,
    /// What they have in common.
    pub reason: Likeness,
    /// Whether deactivating one deactivates both.
    pub confirmed: bool,
}

impl QueryHandler for Doubles {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.person.iter_mut().map(|person| (NameKind::User, person)).collect()
    }
}
