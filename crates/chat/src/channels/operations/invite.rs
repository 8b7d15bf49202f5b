use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::InviteToChannel;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for InviteToChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let (channel, user) =
            (chat.require_participant(context, &self.channel)?, self.user.id(context.index));
        if chat.is_banned(user, channel) || chat.is_guest(user) || !chat.may_invite(context.author, channel) {
            chat.require_moderator(context, &self.channel)?;
        }
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        chat.admit(user, channel, context.index);
        Ok(())
    }
}

impl Consequences for InviteToChannel {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::AddMember))
    }
}
