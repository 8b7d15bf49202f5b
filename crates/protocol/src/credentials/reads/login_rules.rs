use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells the chat's rules for passwords.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LoginRules {}

/// What `password_rules` has set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PasswordRules {
    /// Whether programs too need a reasonable new password, and the present one.
    pub guarded: bool,
    /// Whether passwords are turned off.
    pub off: bool,
    /// For administrators and operators: how many active people have only a password.
    pub without_sign_on: usize,
}

impl QueryHandler for LoginRules {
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
