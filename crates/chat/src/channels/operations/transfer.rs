use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::TransferChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for TransferChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_moderator(chat, context, &self.channel)?;
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        if !context.is_imported && chat.cluster.rules().has_inheritance() && !channels::may_own(chat, user) {
            return Err(Refusal::Denied);
        }
        chat.channels.set_owner(channel, user);
        channels::admit(chat, user, channel, context.index);
        Ok(())
    }
}

impl Consequences for TransferChannel {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("#{} was handed over to {}", context.channel(&self.channel), context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Transfer))
    }
}
