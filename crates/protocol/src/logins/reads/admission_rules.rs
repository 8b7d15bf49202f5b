use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::RegistrationRule;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells who gets into the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeAdmission {
    /// The servidor's `--registration`. Set by the servidor.
    #[serde(skip)]
    pub registration_flag: RegistrationRule,
    /// Whether the broker's `--mode` lets in clients without a key, unless it leaves that to the chat. Set by the servidor.
    #[serde(skip)]
    pub keyless_flag: Option<bool>,
}

/// The rules in force: what `admission` has set, unless an operator's flag says otherwise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AdmissionRules {
    /// Who may register.
    pub registration: RegistrationRule,
    /// Whether only an operator can change that.
    pub registration_fixed: bool,
    /// Whether that rule lets a newcomer register on the web now, without an invitation.
    pub open: bool,
    /// Whether ZeroMQ clients with neither a key nor an account may read public channels and talk.
    pub keyless: bool,
    /// Whether only an operator can change that.
    pub keyless_fixed: bool,
}

impl QueryHandler for DescribeAdmission {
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
