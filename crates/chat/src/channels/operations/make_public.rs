use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::{CreateGroup, MakePublic};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for MakePublic {
    /// An imported private conversation that does not have the size of a group is a private channel. Only its first name shows that.
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        if author != OPERATOR {
            return Err(Refusal::Denied);
        }
        let channel = self.channel.name().and_then(|name| chat.channels.names.find(name));
        let channel = channel.ok_or(Refusal::NoSuchChannel)?;
        if !chat.channels.may_read(None, channel)
            && CreateGroup::is_drawn_name(chat.channels.names.display(channel))
        {
            return Err(Refusal::PrivateConversation);
        }
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(context.author == OPERATOR)?;
        chat.channels.names.require(&self.channel, Refusal::NoSuchChannel)?;
        let channel = self.channel.id(context.index);
        if chat.channels.is_group(channel) {
            return Err(Refusal::PrivateConversation);
        }
        let Some(access) = chat.channels.access.get_mut(&channel).filter(|access| access.is_private) else {
            // A backup and the chat may both have opened it.
            return if context.is_restored { Ok(()) } else { Err(Refusal::AlreadyPublic) };
        };
        access.is_private = false;
        access.opened_at = Some(context.index);
        chat.channels.private_topics.open_channel(channel, context.index);
        chat.channels.indexes.note_settings(channel);
        Ok(())
    }
}

impl Consequences for MakePublic {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(Act { is_private: false, ..context.act(AuditAction::MakePublic) })
    }
}
