use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::SetMailChoices;
use papo_protocol::query::{QueryReply, StopMail};

use crate::ChatState;
use crate::query::{Asker, Plan, QueryRule};

/// What to write before the answer, if anything, and in whose name.
pub fn choice_to_stop_mail(query: &StopMail, chat: &ChatState) -> Option<(Index, SetMailChoices)> {
    let user = chat.read_stop(&query.link).filter(|user| chat.wants_unread_mail(*user))?;
    Some((user, SetMailChoices { unread: Some(false), language: None }))
}

impl QueryRule for StopMail {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.chat.read_stop(&self.link).ok_or(Refusal::BadMailLink)?;
        Ok(Plan::Reply(QueryReply::StopMail(Box::default())))
    }
}
