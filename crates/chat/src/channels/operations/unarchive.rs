use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::UnarchiveChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for UnarchiveChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_moderator(chat, context, &self.channel)?;
        chat.channels.settings_mut(channel).is_archived = false;
        Ok(())
    }
}

impl Consequences for UnarchiveChannel {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Unarchive))
    }
}
