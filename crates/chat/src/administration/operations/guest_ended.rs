use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::EndGuest;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for EndGuest {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        // The date may have been moved meanwhile.
        context.require(chat.has_guest_ended(user, chat.wall_time()) && !chat.is_removed(user))?;
        chat.deactivate(context, user);
        Ok(())
    }
}

impl Consequences for EndGuest {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("the guest {} was deactivated on their end date", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Deactivate))
    }
}
