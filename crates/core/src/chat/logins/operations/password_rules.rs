use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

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
        for (matter, is_on) in [(Matter::PasswordBan, self.off), (Matter::PasswordGuard, self.guarded)] {
            if let Some(is_on) = is_on {
                effects = effects.switches(matter.of_chat(), is_on);
            }
        }
        effects
    }
}

impl Rule for SetPasswordRules {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        // Only an operator ends the exceptions that operators have made.
        let turns_off = self.off == Some(true) && (chat.allows_password(None) || context.author == OPERATOR);
        if turns_off
            && !context.is_restored
            && context.author != OPERATOR
            && !chat.has_identity(context.author)
        {
            return Err(Refusal::NoSignOn);
        }
        let rules = &mut chat.logins.passwords;
        rules.is_guarded = self.guarded.or(rules.is_guarded);
        if self.off == Some(false) {
            rules.off_since = None;
        }
        if turns_off {
            rules.off_since = Some(context.time);
            rules.exempt.clear();
            for user in chat.users_with_password().collect::<Vec<_>>() {
                chat.recheck_sessions(user, context.index);
            }
        }
        Ok(())
    }
}

impl Consequences for SetPasswordRules {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        [self.guarded, self.off]
            .contains(&Some(true))
            .then(|| "the rules for passwords became stricter".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let is_off = !scene.chat.allows_password(None);
        let action = match self.off.filter(|off| *off != is_off) {
            Some(true) => AuditAction::PasswordsOff,
            Some(false) => AuditAction::PasswordsOn,
            None if self.guarded? => AuditAction::GuardPasswords,
            None => AuditAction::RelaxPasswords,
        };
        Some(scene.act(action))
    }
}
