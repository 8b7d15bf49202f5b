use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::mail::health::MailAttempt;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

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

impl QueryRule for DescribeMail {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let uninvited: Vec<_> = chat.uninvited(asker.administrator()?, asker.time).collect();
        let without_address = uninvited.iter().filter(|user| chat.email(**user).is_none()).count();
        let health = &asker.live.mail;
        Ok(Plan::Reply(QueryReply::DescribeMail(Box::new(MailStatus {
            enabled: asker.live.sends_mail(chat),
            waiting: chat.waiting_mails(),
            problem: health.problem.clone(),
            last_sent: health.last_sent.clone(),
            attempts: health.attempts.iter().cloned().collect(),
            uninvited: uninvited.len() - without_address,
            without_address,
        }))))
    }
}
