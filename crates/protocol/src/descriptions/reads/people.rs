use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, PersonStatus, QueryFacts, QueryHandler};
use crate::{FileId, Profile};

/// Describes the people of the chat.
///
/// A page has 500 of them. Display names are not unique, so show the account's name too where two could be confused.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct People {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// Describes only this account, if there is one. Then `after` is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub only: Option<NameRef>,
}

impl People {
    /// The first page, or that after this `next`.
    pub const fn after(after: Option<Index>) -> Self {
        Self { after, only: None }
    }
}

/// A page of people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PeoplePage {
    /// In the order in which their names entered the log.
    pub people: Vec<Person>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// One person.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Person {
    /// The name of their account.
    pub user: String,
    /// The name that they have chosen to be shown by.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub display_name: Option<String>,
    /// Their title, department and telephone number. Guests get only their own, and only administrators get those of deactivated people.
    #[serde(default, skip_serializing_if = "Profile::is_empty")]
    pub profile: Profile,
    /// Their profile picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub avatar: Option<FileId>,
    /// Their status, until it ends.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<PersonStatus>,
    /// Whether they are an administrator.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub admin: bool,
    /// Whether an operator appointed them, so that no other administrator can dismiss them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_operator: bool,
    /// Whether they were deactivated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub removed: bool,
    /// Whether it is a program.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bot: bool,
    /// Who made that bot, unless an operator did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
    /// Whether they can log in with single sign-on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sso: bool,
    /// Whether they have no password besides.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sso_only: bool,
    /// Whether they see only the channels that they were added to.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
    /// Whether nobody has used the account yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unclaimed: bool,
    /// When that guest is deactivated. Only they and administrators get this key and the next two.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<String>,
    /// Their e-mail address. A bot gets it too after `bot_addresses`, unless `suspensions` lists it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether they have a second factor.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub second_factor: bool,
}

impl QueryHandler for People {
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
        self.only.iter_mut().map(|name| (NameKind::User, name)).collect()
    }
}
