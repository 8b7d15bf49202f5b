use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::{OperationReply, RenameChannel};

use crate::channels::reply::channel_reply;
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for RenameChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_moderator(chat, context, &self.channel)?;
        match &self.name {
            Some(NameRef::New(name)) => {
                let aliases = chat.channels.access.get(&channel).map_or(0, |access| access.aliases.len());
                if 1 + aliases >= Self::MAX_NAMES {
                    return Err(Refusal::TooManyNames);
                }
                chat.channels.names.introduce_alias(context.index, name, channel);
                chat.channels.access.entry(channel).or_default().aliases.push(context.index);
            }
            Some(NameRef::ById(id)) if *id == channel => {}
            _ => return Err(Refusal::ChannelExists),
        }
        chat.channels.settings_mut(channel).title = Some(ErasableText::new(context.index, &self.title));
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        channel_reply(chat, &self.channel, author)
    }
}

impl Consequences for RenameChannel {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Rename))
    }
}
