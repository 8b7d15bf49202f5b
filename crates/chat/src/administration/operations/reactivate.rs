use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::Reactivate;

use crate::accounts::credentials::AccountState;
use crate::consequences::{Act, Consequences, Context};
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
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.chat.accounts.is_removed(context.id(&self.user)).then(|| context.act(AuditAction::Reactivate))
    }
}
