use papo_protocol::Refusal;
use papo_protocol::query::{DescribeMail, MailStatus, QueryReply};

use crate::query::{Asker, Plan, QueryRule};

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
