use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester, SetEmail};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef, Text};

/// Repeats the address that the author's account has got from its invitation, because backups have no mailed invitations. A servidor
/// writes this in its author's name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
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
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        SetEmail { user: None, email: self.email.clone() }.effects(author)
    }
}

impl Rule for KeepInvitedEmail {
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

impl NoConsequences for KeepInvitedEmail {}
