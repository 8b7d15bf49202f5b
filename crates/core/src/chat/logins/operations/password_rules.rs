use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, InvalidKey, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Changes the chat's rules for passwords. An absent key stays as it is. The author is an administrator or an operator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.guarded.or(self.off).is_some(),
            "guarded",
            "true ou false, se falta `off`",
            "true or false, if `off` is absent",
        )
    }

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
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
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

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        [self.guarded, self.off]
            .contains(&Some(true))
            .then(|| "the rules for passwords became stricter".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let is_off = !scene.chat.allows_password(None);
        let action = match self.off.filter(|off| *off != is_off) {
            Some(true) => LaterAction::PasswordsOff,
            Some(false) => LaterAction::PasswordsOn,
            None if self.guarded? => LaterAction::GuardPasswords,
            None => LaterAction::RelaxPasswords,
        };
        Some(scene.act(action))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
