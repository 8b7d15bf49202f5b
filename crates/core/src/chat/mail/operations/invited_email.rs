use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester, SetEmail};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef, Text};

/// Repeats the address that the author's account has got from its invitation, because backups have no mailed invitations. A servidor
/// writes this in its author's name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct KeepInvitedEmail {
    /// The address.
    pub email: Option<Text>,
}

impl KeepInvitedEmail {
    /// What to write before the user's login is answered, if anything.
    pub fn after_login(chat: &ChatState, user: Index) -> Option<Self> {
        chat.invitation_with_address_of(user)?;
        Some(Self { email: Some(chat.email(user)?.into()) })
    }
}

impl OperationHandler for KeepInvitedEmail {
    fn since_version(&self) -> u32 {
        5
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        context.require(true)?;
        chat.user_names().require(&NameRef::ById(author), Refusal::NoSuchUser)?;
        if let Some(invitation) = chat.invitation_with_address_of(author) {
            chat.move_invited_address(invitation, index);
        } else {
            // A change of address or the directory's deletion may have come first.
            context.require(!chat.has_had_email(author) && !chat.is_removed(author))?;
        }
        // A recovery may have come first, and repeating the address must not reinstate it.
        let is_suspended = chat.has_suspended_address(author);
        chat.set_confirmed_email(author, index, self.email.as_ref());
        if is_suspended {
            chat.set_address_suspended(author, true);
        }
        Ok(())
    }
}

impl Consequences for KeepInvitedEmail {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        SetEmail { user: None, email: self.email.clone() }.effects(author)
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
