use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::accounts::address;
use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Mails a link to an address that the author wants for their account. It needs their `password`, because an address can replace that.
///
/// Like `confirm_email`, it needs a session, and refuses a token.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct RequestEmail {
    /// The address.
    pub email: Option<Text>,
    /// The language of the mail. If that is unknown, the mail has Portuguese and English.
    pub language: Option<MailLanguage>,
}

impl OperationHandler for RequestEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        address::check_key(&mut self.email, is_restored)?;
        require(self.email.is_some(), "email", "informado", "given")
    }

    fn version_of_values(&self) -> u32 {
        MailLanguage::required_version(self.language)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
