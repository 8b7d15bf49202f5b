use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetPasswordRules;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for SetPasswordRules {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        // Only an operator ends the exceptions that operators have made.
        let turns_off =
            self.off == Some(true) && (chat.credentials.allows_password(None) || context.author == OPERATOR);
        if turns_off
            && !context.is_restored
            && context.author != OPERATOR
            && !chat.credentials.has_identity(context.author)
        {
            return Err(Refusal::NoSignOn);
        }
        let rules = &mut chat.credentials.passwords;
        rules.is_guarded = self.guarded.or(rules.is_guarded);
        if self.off == Some(false) {
            rules.off_since = None;
        }
        if turns_off {
            rules.off_since = Some(context.time);
            rules.exempt.clear();
            for user in credentials::users_with_password(chat) {
                credentials::recheck_sessions(chat, user, context.index);
            }
        }
        Ok(())
    }
}

impl Consequences for SetPasswordRules {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        [self.guarded, self.off]
            .contains(&Some(true))
            .then(|| "the rules for passwords became stricter".to_owned())
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let is_off = !context.chat.credentials.allows_password(None);
        let action = match self.off.filter(|off| *off != is_off) {
            Some(true) => AuditAction::PasswordsOff,
            Some(false) => AuditAction::PasswordsOn,
            None if self.guarded? => AuditAction::GuardPasswords,
            None => AuditAction::RelaxPasswords,
        };
        Some(context.act(action))
    }
}
