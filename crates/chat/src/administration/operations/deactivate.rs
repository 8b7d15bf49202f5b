use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Deactivate;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for Deactivate {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed(context, &self.user)?;
        chat.require_dispensable(context, user)?;
        chat.tell_of_leaving_admin(context, user);
        if chat.accounts.is_admin(user) {
            chat.keep_shield(user);
            chat.set_admin(user, false);
        }
        chat.deactivate(context, user);
        Ok(())
    }
}

impl Consequences for Deactivate {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} was deactivated", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Deactivate))
    }
}
