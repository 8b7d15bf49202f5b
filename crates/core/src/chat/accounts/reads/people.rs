use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::bots::Bot;
use crate::chat::query::{Asker, Audience, PersonStatus, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{FileId, Refusal};
use crate::clock::timestamp;
use crate::log::Index;

/// The most people in one reply.
const PAGE: usize = 500;

/// Describes the people of the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct People {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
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

impl Person {
    pub(in crate::chat) fn seen_by(asker: &Asker<'_>, user: Index) -> Self {
        let (chat, knows_all) = (asker.chat, asker.user == Some(user) || asker.administrator().is_ok());
        let knows_address = knows_all
            || asker.user.is_some_and(|bot| chat.sees_addresses(bot)) && !chat.has_suspended_address(user);
        Self {
            user: chat.accounts.names.display(user).to_owned(),
            display_name: chat.display_name(user).map(str::to_owned),
            avatar: chat.avatar(user),
            status: chat.status(user, asker.time),
            admin: chat.accounts.is_admin(user),
            by_operator: chat.is_shielded(user),
            removed: chat.is_removed(user),
            bot: chat.is_bot(user),
            owner: match chat.accounts.bots.get(&user) {
                Some(&Bot::Program { owner })
                    if chat.accounts.names.is_listed(owner) && asker.may_see(owner) =>
                {
                    Some(chat.accounts.names.display(owner).to_owned())
                }
                _ => None,
            },
            guest: chat.is_guest(user),
            unclaimed: chat.is_unused(user),
            guest_until: chat.guest_until(user).filter(|_| knows_all).map(timestamp::format),
            email: chat.email(user).filter(|_| knows_address).map(str::to_owned),
            second_factor: chat.has_second_factor(user) && knows_all,
            sso: chat.has_identity(user),
            sso_only: chat.has_identity(user) && chat.is_without_password(user),
        }
    }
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
}

impl QueryRule for People {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let ids = asker.chat.visible_users(asker.user, self.after.unwrap_or(0), PAGE + 1);
        let people = ids.iter().take(PAGE).map(|user| Person::seen_by(&asker, *user)).collect();
        let next = (ids.len() > PAGE).then(|| ids[PAGE - 1]);
        Ok(Plan::Reply(QueryReply::People(Box::new(PeoplePage { people, next }))))
    }
}
