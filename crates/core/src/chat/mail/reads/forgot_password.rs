use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::mail::operations::mail_note::{MailEvent, NoteMail};
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, MailLanguage, Refusal};
use crate::clock::WallTime;
use crate::log::Name;

/// The most accounts with one address that get a mail.
const MAX_ACCOUNTS: usize = 5;

/// Mails a reset link to the owner of an account. The answer is the same if there is none, and then nothing is logged.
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

    /// What to write before the answer, if anything. `name` is `account`, if that can be a name.
    pub fn note(&self, chat: &ChatState, name: Option<&Name>, now: WallTime) -> Option<NoteMail> {
        let mut people: Vec<_> = chat.accounts_with_address(self.account.trim()).collect();
        let named = name.and_then(|name| chat.user_names().find_listed(name));
        people.extend(named.filter(|user| chat.email(*user).is_some() && !people.contains(user)));
        people.retain(|user| {
            chat.may_reset(*user, chat.last_applied() + 1, now) && chat.mails.may_request(*user, now)
        });
        people.truncate(MAX_ACCOUNTS);
        (!people.is_empty())
            .then(|| NoteMail { language: self.language, ..NoteMail::new(MailEvent::Forgot, people) })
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

impl QueryRule for ForgotPassword {
    fn plan(&self, _: Asker<'_>) -> Result<Plan, Refusal> {
        Ok(Plan::Reply(QueryReply::ForgotPassword(Box::default())))
    }
}
