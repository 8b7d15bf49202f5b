use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetUp;

use crate::ChatState;
use crate::accounts::credentials::Role;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for SetUp {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context.require(chat.is_person(user) && !chat.is_removed(user))?;
        // The link was checked where the request entered. Only the log decides between two people who use one at once.
        if !context.is_restored && chat.has_admin() {
            return Err(Refusal::SetupEnded);
        }
        if !context.is_restored && !chat.accounts.is_protected(user) {
            return Err(Refusal::NoPassword);
        }
        chat.make_member(user);
        chat.set_admin(user, true);
        // An operator has made the link, so this counts as their appointment.
        chat.accounts.set_role(user, Role::AdminByOperator);
        Ok(())
    }
}

impl Consequences for SetUp {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} used up the setup link", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.own_act(AuditAction::Appoint))
    }
}
