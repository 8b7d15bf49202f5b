use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::RegistrationRule;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells a gateway what its login page may show to somebody who has no session.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Greet {
    /// The code of the invitation or the setup link that the visitor has opened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// The servidor's `--registration`. Set by the servidor.
    #[serde(skip)]
    pub registration_flag: RegistrationRule,
}

impl Greet {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "greeting";

    /// The request.
    pub fn new(link: Option<String>) -> Self {
        Self { link, ..Self::default() }
    }
}

/// Without the link, which is a secret.
impl fmt::Debug for Greet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Greet").finish_non_exhaustive()
    }
}

/// What a login page may show.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Greeting {
    /// Whether no person has an account yet.
    pub empty: bool,
    /// The name of the team. Only the holder of a link that still works is told.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub team: Option<String>,
    /// For a link that does not work: the reason with which it would be refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<String>,
    /// Whether somebody who has forgotten their password can ask for a mail.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub resets: bool,
    /// The account that waits for the reader of a mailed invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
}

impl QueryHandler for Greet {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: false,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
