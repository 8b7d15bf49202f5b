use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Reactivate;

use crate::ChatState;
use crate::accounts::credentials::AccountState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for Reactivate {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed(context, &self.user)?;
        if chat.is_removed(user) {
            chat.accounts.set_state(user, AccountState::Passwordless, context.index);
            chat.welcome_back(user, chat.wall_time_of(context));
            chat.note(Change::Person { user });
            chat.announce_app(user);
        }
        Ok(())
    }
}

impl Consequences for Reactivate {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.chat.is_removed(scene.id(&self.user)).then(|| scene.act(AuditAction::Reactivate))
    }
}
