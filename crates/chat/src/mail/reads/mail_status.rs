use papo_protocol::Refusal;
use papo_protocol::query::{DescribeMail, MailStatus, QueryReply};

use crate::mail;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for DescribeMail {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let uninvited: Vec<_> = mail::uninvited(chat, asker.administrator()?, asker.time).collect();
        let without_address = uninvited.iter().filter(|user| chat.accounts.email(**user).is_none()).count();
        let health = &asker.live.mail;
        Ok(Plan::Reply(QueryReply::DescribeMail(Box::new(MailStatus {
            enabled: asker.live.mail.sends_mail(chat),
            waiting: mail::waiting_mails(chat),
            problem: health.problem.clone(),
            last_sent: health.last_sent.clone(),
            attempts: health.attempts.iter().cloned().collect(),
            uninvited: uninvited.len() - without_address,
            without_address,
        }))))
    }
}
