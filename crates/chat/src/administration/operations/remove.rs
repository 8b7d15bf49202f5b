use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Ban;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, administration, channels, invitations};

impl Rule for Ban {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = self.channel.as_ref();
        let channel =
            channel.map(|channel| channels::require_moderator(chat, context, channel)).transpose()?;
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        let Some(channel) = channel else {
            let is_allowed = chat.accounts.is_admin(context.author) && !chat.accounts.is_admin(user);
            if !is_allowed && !context.is_restored {
                return Err(Refusal::Denied);
            }
            administration::deactivate(chat, context, user);
            return Ok(());
        };
        // Owners cannot be banned, but can leave.
        let is_owner = channels::owner_of(chat, channel) == Some(user);
        if !context.is_restored && (user == context.author || is_owner) {
            return Err(Refusal::Denied);
        }
        channels::ban(chat, context, user, channel);
        invitations::end_links_held_by(chat, context, user);
        Ok(())
    }
}

impl Consequences for Ban {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(match &self.channel {
            Some(channel) => {
                format!("{} was removed from #{}", context.user(&self.user), context.channel(channel))
            }
            None => format!("{} was deactivated", context.user(&self.user)),
        })
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = if self.channel.is_some() { AuditAction::RemoveMember } else { AuditAction::Deactivate };
        Some(context.act(action))
    }
}
