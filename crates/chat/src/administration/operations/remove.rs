use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Ban;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for Ban {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = self.channel.as_ref();
        let channel = channel.map(|channel| chat.require_moderator(context, channel)).transpose()?;
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        let Some(channel) = channel else {
            let is_allowed = chat.accounts.is_admin(context.author) && !chat.accounts.is_admin(user);
            if !is_allowed && !context.is_restored {
                return Err(Refusal::Denied);
            }
            chat.deactivate(context, user);
            return Ok(());
        };
        // Owners cannot be banned, but can leave.
        let is_owner = chat.owner_of(channel) == Some(user);
        if !context.is_restored && (user == context.author || is_owner) {
            return Err(Refusal::Denied);
        }
        chat.ban(context, user, channel);
        chat.end_links_held_by(context, user);
        Ok(())
    }
}

impl Consequences for Ban {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(match &self.channel {
            Some(channel) => {
                format!("{} was removed from #{}", scene.user(&self.user), scene.channel(channel))
            }
            None => format!("{} was deactivated", scene.user(&self.user)),
        })
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.channel.is_some() { AuditAction::RemoveMember } else { AuditAction::Deactivate };
        Some(scene.act(action))
    }
}
