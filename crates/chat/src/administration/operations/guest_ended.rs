use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::EndGuest;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, administration, timekeeping};

impl Rule for EndGuest {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        // The date may have been moved meanwhile.
        context.require(
            chat.channels.has_guest_ended(user, timekeeping::wall_time(chat))
                && !chat.accounts.is_removed(user),
        )?;
        administration::deactivate(chat, context, user);
        Ok(())
    }
}

impl Consequences for EndGuest {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("the guest {} was deactivated on their end date", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Deactivate))
    }
}
