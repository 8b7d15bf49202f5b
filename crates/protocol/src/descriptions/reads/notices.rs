use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells what others have done to the asker's account, and which fellow administrators and invitation links have gone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Notices {}

/// The notices that the asker has not dismissed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NoticeList {
    /// The newest first.
    pub notices: Vec<Notice>,
}

/// One notice.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Notice {
    /// When it last happened.
    pub timestamp: String,
    /// `login_connected`, `address_changed`, `sessions_ended`, `second_factor_reset`, `admin_left`, `address_suspended`,
    /// `login_suspended` or `link_ended`. Later releases may add words.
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
    /// The terms for a link that replaces the one which has ended with the access of `user`, if the asker can make it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<LinkTerms>,
}

/// What an invitation link had left to give.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LinkTerms {
    /// How many more people could use it, if that was limited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uses: Option<u32>,
    /// When it would have expired, if ever.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
    /// The present names of its channels, if it was for guests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_of: Option<Vec<String>>,
    /// When these guests are deactivated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<String>,
}

impl QueryHandler for Notices {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
