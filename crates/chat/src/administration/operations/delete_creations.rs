use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::DeleteCreations;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, usage};

impl Rule for DeleteCreations {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.accounts.require_admin(context)?;
        let Some(user) = &self.user else {
            usage::clear_deleted_accounts(chat, context.author);
            return Ok(());
        };
        chat.accounts.user_names().require(user, Refusal::NoSuchUser)?;
        let user = user.id(context.index);
        context.require(!chat.accounts.is_safe_from_admins(user))?;
        usage::clear_account(chat, context.author, user);
        Ok(())
    }
}

impl Consequences for DeleteCreations {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        // Each deletion is an entry of its own.
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::DeleteCreations))
    }
}
