use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Deactivate;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, administration, logins};

impl Rule for Deactivate {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed(context, &self.user)?;
        administration::require_dispensable(chat, context, user)?;
        accounts::tell_of_leaving_admin(chat, context, user);
        if chat.accounts.is_admin(user) {
            chat.accounts.keep_shield(user);
            logins::set_admin(chat, user, false);
        }
        administration::deactivate(chat, context, user);
        Ok(())
    }
}

impl Consequences for Deactivate {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} was deactivated", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Deactivate))
    }
}
