use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::credentials::Role;
use crate::chat::consequences::{Act, AuditAction, AuditDetails, AuditSource, Consequences, Effects, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Makes the author the administrator of a chat that has none. The request has the code of a setup link as its `invitation`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetUp {}

impl OperationHandler for SetUp {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().with_appointment(author)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { source: Some(AuditSource::Operator), ..AuditDetails::default() }
    }
}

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
