use papo_protocol::Refusal;
use papo_protocol::query::{DescribeOwnMail, OwnMail, QueryReply};

use crate::mail;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for DescribeOwnMail {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let chat = asker.chat;
        let recipient = chat.outbox.people.get(&user);
        Ok(Plan::Reply(QueryReply::DescribeOwnMail(Box::new(OwnMail {
            enabled: asker.live.mail.sends_mail(chat),
            email: chat.accounts.email(user).map(str::to_owned),
            unconfirmed: chat.accounts.email(user).is_some() && chat.accounts.has_unconfirmed_address(user),
            suspended: chat.accounts.has_suspended_address(user),
            may_choose: mail::may_choose_address(chat, user),
            unread: !recipient.is_some_and(|it| it.has_stopped_unread),
            language: recipient.and_then(|it| it.language),
        }))))
    }
}
