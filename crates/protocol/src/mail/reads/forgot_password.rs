use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Mails a reset link to the owner of an account. The answer is the same if there is none, and then nothing is logged.
///
/// It also takes the same time. `login` takes the link's code as its `invitation`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ForgotPassword {
    /// The name or the e-mail address of the account.
    pub account: String,
    /// The language of the mail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<MailLanguage>,
}

impl ForgotPassword {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "forgot_password";

    /// The request.
    pub fn new(account: &str, language: Option<MailLanguage>) -> Self {
        Self { account: account.to_owned(), language }
    }
}

impl QueryHandler for ForgotPassword {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Anybody,
            for_people: false,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
