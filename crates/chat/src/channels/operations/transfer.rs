use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::TransferChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for TransferChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_manager(chat, context, &self.channel)?;
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        if !context.is_imported && chat.cluster.rules().has_inheritance() && !channels::may_own(chat, user) {
            return Err(Refusal::Denied);
        }
        // Neither an operator nor an import that repeats an inheritance invites the user. A group may be their only reason to be there.
        if (context.is_implied || context.author == OPERATOR)
            && chat.cluster.rules().has_user_groups()
            && !chat.channels.may_read(None, channel)
        {
            if chat.channels.is_member(user, channel) {
                chat.channels.set_owner(channel, user);
                channels::pass_on(chat, channel);
            } else if !context.is_restored {
                return Err(Refusal::NotAMember);
            }
            return Ok(());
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
