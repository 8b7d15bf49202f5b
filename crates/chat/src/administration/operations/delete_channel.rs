use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::ErasableData;
use papo_protocol::operation::DeleteChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::ending::Ending;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for DeleteChannel {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        chat.channels
            .names_of_channel(self.channel.id(context.index))
            .into_iter()
            .map(ErasableData::ChannelName)
            .collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = self.channel.id(context.index);
        let is_admin = chat.accounts.is_admin(context.author);
        match chat.usage.may_clear_channel(context.author, channel).filter(|_| is_admin) {
            Some(true) => {}
            Some(false) => return Err(Refusal::Denied),
            None if channels::may_delete_abandoned(chat, context.author, channel) => {}
            None => _ = channels::require_moderator(chat, context, &self.channel)?,
        }
        // An import must not delete channels of this chat, and backups hold nothing of deleted ones.
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.end(Ending::ChannelDeleted(channel));
        Ok(())
    }
}

impl Consequences for DeleteChannel {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("#{} was deleted", context.channel(&self.channel)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let mut act = context.act(AuditAction::DeleteChannel);
        // All administrators have seen an abandoned channel listed.
        act.is_private &= !channels::may_delete_abandoned(context.chat, context.entry.author, act.channel);
        Some(act)
    }
}
