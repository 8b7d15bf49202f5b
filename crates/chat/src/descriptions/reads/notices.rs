use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::timestamp;
use papo_protocol::query::{Notice, NoticeList, Notices, PAGE_ITEMS, QueryReply};

use crate::invitations;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Notices {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, reader) = (asker.chat, asker.user()?);
        let name = |user| {
            (user != OPERATOR && asker.may_see(user))
                .then(|| chat.accounts.user_names().display(user).to_owned())
        };
        let mut stored: Vec<_> = chat.accounts.notices.get(&reader).into_iter().flatten().collect();
        stored.sort_by_key(|(_, time)| **time);
        let notices = stored.into_iter().rev().take(PAGE_ITEMS).map(|(notice, time)| Notice {
            timestamp: timestamp::format(*time),
            kind: <&str>::from(notice.kind).to_owned(),
            by: name(notice.by),
            user: name(notice.about).filter(|_| notice.about != reader),
            number: chat.accounts.user_names().is_deleted(notice.about).then_some(notice.about),
            link: notice.link.and_then(|link| invitations::rest_of_link(chat, reader, link, asker.time)),
        });
        Ok(Plan::Reply(QueryReply::Notices(Box::new(NoticeList { notices: notices.collect() }))))
    }
}
