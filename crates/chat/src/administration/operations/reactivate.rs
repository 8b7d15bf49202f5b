use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Reactivate;

use crate::accounts::credentials::AccountState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, apps, logins, timekeeping};

impl Rule for Reactivate {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed(context, &self.user)?;
        if chat.accounts.is_removed(user) {
            chat.accounts.set_state(user, AccountState::Passwordless, context.index);
            logins::welcome_back(chat, user, timekeeping::wall_time_of(chat, context));
            chat.note(Change::Person { user });
            apps::announce_app(chat, user);
        }
        Ok(())
    }
}

impl Consequences for Reactivate {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.chat.accounts.is_removed(scene.id(&self.user)).then(|| scene.act(AuditAction::Reactivate))
    }
}
