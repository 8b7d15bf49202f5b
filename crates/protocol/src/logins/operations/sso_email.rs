use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::address;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::InvalidKey;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Tells the verified address of an identity of single sign-on. A new identity claims the unused account with that address, and a
/// known one gives the address to its account. The servidor chooses that account as the author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SsoEmail {
    /// See [`SingleSignOn::identity`](crate::operation::SingleSignOn::identity).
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

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        address::check_key(&mut self.email, is_restored)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let address = self.email.as_ref().and_then(Text::as_str).unwrap_or_default();
        Effects::new()
            .sets(ConflictKey::Email.of_user(author))
            .to(address)
            .grants(ConflictKey::Identity.of_user(author))
    }
}
