use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetRetention;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels, retention};

impl Rule for SetRetention {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = match &self.channel {
            Some(channel) if context.author == OPERATOR => {
                chat.channels.channel_names().require(channel, Refusal::NoSuchChannel)?;
                Some(channel.id(context.index))
            }
            Some(channel) => Some(channels::require_moderator(chat, context, channel)?),
            None => None,
        };
        let is_allowed = |channel| !chat.channels.is_group(channel);
        context.require(
            channel.map_or_else(|| retention::may_set_retention(chat, context.author), is_allowed),
        )?;
        if !self.replaced {
            retention::set_retention(chat, context, channel, self.days);
        }
        Ok(())
    }
}

impl Consequences for SetRetention {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let place = self
            .channel
            .as_ref()
            .map_or_else(|| "the chat".to_owned(), |it| format!("#{}", context.channel(it)));
        Some(match self.days {
            // The earlier age would erase what somebody has decided to keep.
            0 => format!("{place} stopped erasing old messages"),
            days => format!("{place} began to erase messages after {days} days"),
        })
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Retention))
    }
}
