use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::CreateChannel;
use papo_protocol::{ConversationId, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for CreateChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // Bots and first visitors create public channels before the restore begins. Their owner is the backup's.
        if let NameRef::ById(channel) = self.channel
            && context.is_restored
            && !self.private
            && chat.channels.may_read(None, channel)
        {
            let owner = if context.is_authenticated { context.author } else { 0 };
            chat.channels.set_owner(channel, owner);
            return Ok(());
        }
        // The coordinator knew whether the name was free when it appended this.
        let NameRef::New(name) = &self.channel else { return Err(Refusal::ChannelExists) };
        let channel = context.index;
        chat.channels.names.introduce(channel, name);
        chat.channels.names.list(channel);
        chat.channels.indexes.note_settings(channel);
        if context.is_authenticated && context.author != 0 {
            chat.channels.set_owner(channel, context.author);
            chat.channels.settings_mut(channel).is_private = self.private;
        }
        if self.private {
            if context.author == OPERATOR && chat.cluster.rules().lets_operators_manage_channels() {
                chat.channels.settings_mut(channel).is_private = true;
            } else {
                channels::add_member(chat, context.author, channel);
            }
            chat.channels.private_topics.change(ConversationId::Channel(channel), context.index);
        }
        Ok(())
    }
}

impl Consequences for CreateChannel {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let has_owner = context.entry.is_authenticated && context.entry.author != 0;
        (has_owner || self.private)
            .then(|| Act { is_private: self.private, ..context.act(AuditAction::CreateChannel) })
    }
}
