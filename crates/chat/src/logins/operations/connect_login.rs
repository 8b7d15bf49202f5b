use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::ConnectLogin;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for ConnectLogin {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_connectable(context, &self.user)?;
        chat.require_refused_login(context, &self.identity)?;
        chat.require_unsuspended_login(context, user, &self.identity)?;
        chat.hand_over_login(context, user, &self.identity);
        Ok(())
    }
}

impl Consequences for ConnectLogin {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("a single sign-on was connected to {}", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::ConnectLogin))
    }
}
