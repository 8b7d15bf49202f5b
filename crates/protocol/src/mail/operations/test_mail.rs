use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::accounts::address;
use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Sends a test mail, in one attempt. For administrators and operators. `mail_status` lists the result under the reply's `index`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TestMail {
    /// The address; the author's own if absent.
    pub email: Option<Text>,
    /// The language of the mail. If that is unknown, the mail has Portuguese and English.
    pub language: Option<MailLanguage>,
}

impl OperationHandler for TestMail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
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
        address::check_key(&mut self.email, is_restored)
    }

    fn version_of_values(&self) -> u32 {
        MailLanguage::required_version(self.language)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
