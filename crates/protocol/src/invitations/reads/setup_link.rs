use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Makes a link that gives a chat its first administrator. Only operators may ask.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MakeSetupLink {}

impl MakeSetupLink {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "setup_link";
}

/// The parts of a setup link.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SetupLink {
    /// Its code, which `login` and `setup` take as their `invitation`.
    pub invitation: String,
    /// The address of the web app, if the servidor has that setting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub page_url: Option<String>,
}

/// Without the code, which is a secret.
impl fmt::Debug for SetupLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SetupLink").field("page_url", &self.page_url).finish_non_exhaustive()
    }
}

impl QueryHandler for MakeSetupLink {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: false,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
