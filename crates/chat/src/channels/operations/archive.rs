use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::ArchiveChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for ArchiveChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_moderator(chat, context, &self.channel)?;
        chat.channels.settings_mut(channel).is_archived = true;
        Ok(())
    }
}

impl Consequences for ArchiveChannel {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("#{} was archived", context.channel(&self.channel)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Archive))
    }
}
