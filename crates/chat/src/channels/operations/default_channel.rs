use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetDefaultChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for SetDefaultChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_participant(chat, context, &self.channel)?;
        let is_allowed = context.is_restored
            || context.author == OPERATOR && !context.is_imported
            || channels::may_set_default(chat, context.author, channel);
        if !is_allowed || !chat.channels.may_read(None, channel) {
            return Err(Refusal::Denied);
        }
        if self.remove {
            chat.channels.defaults.remove(&channel);
        } else {
            channels::require_writer(chat, context, &self.channel)?;
            chat.channels.defaults.insert(channel);
        }
        Ok(())
    }
}

impl Consequences for SetDefaultChannel {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::RemoveDefault } else { AuditAction::AddDefault };
        Some(context.act(action))
    }
}
