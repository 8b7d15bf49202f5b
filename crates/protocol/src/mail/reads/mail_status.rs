use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::mail::health::MailAttempt;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells whether mail works, and why not. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeMail {}

/// The state of mail. A new coordinator begins without `problem`, `last_sent` and `attempts`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MailStatus {
    /// Whether the chat sends mail.
    pub enabled: bool,
    /// How many mails wait.
    pub waiting: usize,
    /// Why the server takes no mails, if the last attempt has shown that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// When it last took one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_sent: Option<String>,
    /// The last failures and tests, the newest first.
    pub attempts: Vec<MailAttempt>,
    /// How many people `mail_invitation` with `everybody` would invite.
    pub uninvited: usize,
    /// How many more it would invite if they had an address.
    pub without_address: usize,
}

impl QueryHandler for DescribeMail {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }
}
