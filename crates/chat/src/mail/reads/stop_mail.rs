use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::SetMailChoices;
use papo_protocol::query::{QueryReply, StopMail};

use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, mail};

/// What to write before the answer, if anything, and in whose name.
pub fn choice_to_stop_mail(query: &StopMail, chat: &ChatState) -> Option<(Index, SetMailChoices)> {
    let user = mail::read_stop(chat, &query.link).filter(|user| mail::wants_unread_mail(chat, *user))?;
    Some((user, SetMailChoices { unread: Some(false), language: None }))
}

impl QueryRule for StopMail {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        mail::read_stop(asker.chat, &self.link).ok_or(Refusal::BadMailLink)?;
        Ok(Plan::Reply(QueryReply::StopMail(Box::default())))
    }
}
