use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetUp;

use crate::accounts::credentials::Role;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels, logins};

impl Rule for SetUp {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context.require(chat.accounts.is_person(user) && !chat.accounts.is_removed(user))?;
        // The link was checked where the request entered. Only the log decides between two people who use one at once.
        if !context.is_restored && chat.accounts.has_admin() {
            return Err(Refusal::SetupEnded);
        }
        if !context.is_restored && !chat.accounts.is_protected(user) {
            return Err(Refusal::NoPassword);
        }
        channels::make_member(chat, user);
        logins::set_admin(chat, user, true);
        // An operator has made the link, so this counts as their appointment.
        chat.accounts.set_role(user, Role::AdminByOperator);
        Ok(())
    }
}

impl Consequences for SetUp {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} used up the setup link", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.own_act(AuditAction::Appoint))
    }
}
