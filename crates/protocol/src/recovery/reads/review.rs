use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, Limit, QueryFacts, QueryHandler};

/// Lists the access that an account has given in the last 30 days, which a thief could still use. Everybody can ask about their own
/// account, and administrators and operators about any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ReviewAccount {
    /// The account; the asker's if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
    /// How many items to skip.
    pub offset: usize,
    /// The most to return.
    pub limit: Limit,
}

/// A page of a review.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReviewPage {
    /// How many items there are, on all pages.
    pub total: usize,
    /// How many more concern channels or people that the asker cannot see.
    pub hidden: usize,
    /// The suspended ones first, then those with `through_address`, and then the newest.
    pub items: Vec<ReviewItem>,
}

/// One way in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReviewItem {
    /// `address`, `login`, `password`, `second_factor`, `account`, `role`, `bot`, `hook`, `member`, `link` or `setting`. Later releases
    /// may add words.
    pub kind: String,
    /// When it last happened.
    pub timestamp: String,
    /// Whether it waits for `reinstate`. Only addresses and logins do.
    pub suspended: bool,
    /// Whether it is an address, a login or a mailed reset of a password that its account no longer has. Somebody may have used it before.
    pub replaced: bool,
    /// Whether it is a password that was reset through an address of this review. Its account must be recovered too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub through_address: bool,
    /// Who has made the link through which the person came. It is listed because the reviewed account could copy that link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_by: Option<String>,
    /// The person, the bot or the hook that it concerns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Who did it, if not the reviewed account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The present name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The address, for its owner and for administrators. That of an `account` is left out while it is suspended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// What revokes the hook or the invitation link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// The word of the audit trail for a setting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action: Option<String>,
}

impl QueryHandler for ReviewAccount {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.person.iter_mut().map(|person| (NameKind::User, person)).collect()
    }
}
