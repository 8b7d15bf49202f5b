use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::InviteToChannel;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for InviteToChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let (channel, user) =
            (channels::require_participant(chat, context, &self.channel)?, self.user.id(context.index));
        if channels::is_banned(chat, user, channel)
            || chat.channels.is_guest(user)
            || !channels::may_invite(chat, context.author, channel)
        {
            channels::require_moderator(chat, context, &self.channel)?;
        }
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        channels::admit(chat, user, channel, context.index);
        Ok(())
    }
}

impl Consequences for InviteToChannel {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::AddMember))
    }
}
