use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::invalid::require;
use crate::operation::{InvalidKey, OperationFacts, OperationHandler, Requester};

/// Changes the chat's rules for passwords. An absent key stays as it is. The author is an administrator or an operator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetPasswordRules {
    /// Whether programs too need a reasonable new password, and the present one to replace it.
    pub guarded: Option<bool>,
    /// Whether passwords and their sessions open nothing, except for people whom an operator invites afterwards.
    pub off: Option<bool>,
}

impl SetPasswordRules {
    /// The request.
    pub const fn new(guarded: Option<bool>, off: Option<bool>) -> Self {
        Self { guarded, off }
    }
}

impl OperationHandler for SetPasswordRules {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.guarded.or(self.off).is_some(),
            "guarded",
            "true ou false, se falta `off`",
            "true or false, if `off` is absent",
        )
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let mut effects = Effects::new();
        for (conflict_key, is_on) in
            [(ConflictKey::PasswordBan, self.off), (ConflictKey::PasswordGuard, self.guarded)]
        {
            if let Some(is_on) = is_on {
                effects = effects.switches(conflict_key.of_chat(), is_on);
            }
        }
        effects
    }
}
