use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::PAGE_ITEMS;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::clock::timestamp;
use crate::log::Index;

/// Tells what others have done to the asker's account, and which fellow administrators have gone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Notices {}

/// The notices that the asker has not dismissed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NoticeList {
    /// The newest first.
    pub notices: Vec<Notice>,
}

/// One notice.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Notice {
    /// When it last happened.
    pub timestamp: String,
    /// `login_connected`, `address_changed`, `sessions_ended`, `second_factor_reset`, `admin_left`, `address_suspended` or
    /// `login_suspended`. Later releases may add words.
    pub kind: String,
    /// Who did it, unless that is an operator, or somebody whom a guest cannot see.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// To whom, if not to the asker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// That account's number in the audit trail, if it is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub number: Option<Index>,
}

impl QueryHandler for Notices {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, reader) = (asker.chat, asker.user()?);
        let name = |user| {
            (user != OPERATOR && asker.may_see(user)).then(|| chat.user_names().display(user).to_owned())
        };
        let mut stored: Vec<_> = chat.accounts.notices.get(&reader).into_iter().flatten().collect();
        stored.sort_by_key(|(_, time)| **time);
        let notices = stored.into_iter().rev().take(PAGE_ITEMS).map(|(notice, time)| Notice {
            timestamp: timestamp::format(*time),
            kind: <&str>::from(notice.kind).to_owned(),
            by: name(notice.by),
            user: name(notice.about).filter(|_| notice.about != reader),
            number: chat.user_names().is_deleted(notice.about).then_some(notice.about),
        });
        Ok(Plan::Reply(QueryReply::Notices(Box::new(NoticeList { notices: notices.collect() }))))
    }
}
