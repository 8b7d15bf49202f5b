use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Reinstate;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, credentials};

impl Rule for Reinstate {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = credentials::require_connectable(chat, context, &self.user)?;
        if !self.login {
            accounts::set_address_suspended(chat, user, false);
        } else if let Some(identity) = chat.credentials.suspended_login(user).cloned() {
            credentials::hand_over_login(chat, context, user, &identity);
        }
        Ok(())
    }
}

impl Consequences for Reinstate {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.login.then(|| format!("a single sign-on was connected to {}", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let user = context.id(&self.user);
        if self.login {
            context.chat.credentials.suspended_login(user).map(|_| context.act(AuditAction::ReinstateLogin))
        } else {
            context
                .chat
                .accounts
                .has_suspended_address(user)
                .then(|| context.act(AuditAction::ReinstateAddress))
        }
    }
}
