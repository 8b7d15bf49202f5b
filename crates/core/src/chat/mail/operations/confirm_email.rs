use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester, SetEmail};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameRef, Text};

/// Gives the author the address to which a code was mailed. The request has that code as its `invitation`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct ConfirmEmail {
    /// The address. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub email: Option<Text>,
}

impl ConfirmEmail {
    /// The operation with the same consequences.
    fn as_change(&self) -> SetEmail {
        SetEmail { user: None, email: self.email.clone() }
    }
}

impl OperationHandler for ConfirmEmail {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.may_choose_address(context.author))?;
        chat.set_confirmed_email(context.author, context.index, self.email.as_ref());
        Ok(())
    }
}

impl Consequences for ConfirmEmail {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: false, fast_path: false }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        self.as_change().effects(author)
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        self.as_change().withdrawal(scene)
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.own_change(LaterAction::ChangeAddress)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
