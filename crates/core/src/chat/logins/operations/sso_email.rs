use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::invalid::InvalidKey;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameRef, Text};

/// Tells the verified address of an identity of single sign-on. A new identity claims the unused account with that address, and a
/// known one gives the address to its account. The servidor chooses that account as the author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SsoEmail {
    /// See [`SingleSignOn::identity`](crate::chat::operation::SingleSignOn::identity).
    pub identity: String,
    /// The address.
    pub email: Option<Text>,
}

impl SsoEmail {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "sso_email";
}

impl OperationHandler for SsoEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        crate::chat::accounts::operations::email::check_address(&mut self.email)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let address = self.email.as_ref().and_then(Text::as_str).unwrap_or_default();
        Effects::new()
            .sets(Matter::Email.of_user(author))
            .to(address)
            .grants(Matter::Identity.of_user(author))
    }
}

impl Rule for SsoEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        chat.claim_by_sign_on(context, &self.identity)?;
        chat.note_verified_address(user);
        chat.set_erased_traces(user, context.index, None);
        chat.set_email(user, context.index, self.email.as_ref());
        Ok(())
    }
}

impl Consequences for SsoEmail {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        if !scene.chat.is_known_identity(&self.identity) {
            return Some(format!("{} claimed their account by single sign-on", scene.author()));
        }
        let user = scene.context.author;
        let had_one = scene.chat.has_had_email(user) || !scene.chat.erased_traces(user).is_empty();
        had_one.then(|| format!("the e-mail address of {} was replaced", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let (chat, user) = (scene.chat, scene.context.author);
        if !chat.is_known_identity(&self.identity) {
            return Some(scene.own_act(AuditAction::Claim));
        }
        // A first sign-on only verifies the address that the account has, or gives it one.
        let is_first = !chat.has_verified_address(user) && chat.claimed_traces(user).is_none();
        scene.own_change(AuditAction::ChangeAddress).filter(|_| !is_first)
    }
}
