use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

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

impl QueryRule for LoginRules {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let lacking = || chat.users_with_password().filter(|user| !chat.has_identity(*user)).count();
        Ok(Plan::Reply(QueryReply::LoginRules(Box::new(PasswordRules {
            guarded: chat.guards_passwords(),
            off: !chat.allows_password(None),
            without_sign_on: asker.administrator().map_or(0, |_| lacking()),
        }))))
    }
}
