use papo_protocol::clock::WallTime;
use papo_protocol::log::Name;
use papo_protocol::mail::operations::mail_note::MailEvent;
use papo_protocol::operation::NoteMail;
use papo_protocol::query::{ForgotPassword, QueryReply};
use papo_protocol::{MailLanguage, Refusal};

use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, credentials};

/// The most accounts with one address that get a mail.
const MAX_ACCOUNTS: usize = 5;

/// What to write before the answer, if anything. `name` is `account`, if that can be a name.
pub fn reset_note(
    query: &ForgotPassword,
    chat: &ChatState,
    name: Option<&Name>,
    now: WallTime,
) -> Option<NoteMail> {
    let mut people: Vec<_> = chat.accounts.accounts_with_address(&query.account).collect();
    let named = name.and_then(|name| chat.accounts.user_names().find_listed(name));
    people.extend(named.filter(|user| chat.accounts.email(*user).is_some() && !people.contains(user)));
    people.retain(|user| {
        credentials::may_reset(chat, *user, chat.last_applied() + 1, now)
            && chat.outbox.may_request(*user, now)
    });
    people.truncate(MAX_ACCOUNTS);
    // A refusal would tell that the account exists.
    let can_be_logged = MailLanguage::required_version(query.language) <= chat.cluster.cluster_version();
    let language = if can_be_logged { query.language } else { Some(MailLanguage::English) };
    (!people.is_empty()).then(|| NoteMail { language, ..NoteMail::new(MailEvent::Forgot, people) })
}

impl QueryRule for ForgotPassword {
    fn plan(&self, _: Asker<'_>) -> Result<Plan, Refusal> {
        Ok(Plan::Reply(QueryReply::ForgotPassword(Box::default())))
    }
}
