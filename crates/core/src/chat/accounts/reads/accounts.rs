use std::borrow::Cow;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::directory::{PersonId, fold_user_name, is_same_address, is_same_user_name};
use crate::chat::accounts::traces::Trace;
use crate::chat::query::{Asker, Audience, Limit, PAGE_BYTES, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Refusal};
use crate::clock::timestamp;
use crate::log::Index;

/// Lists people as the company's directory knows them. For administrators and operators. All keys that are given must fit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Accounts {
    /// Their id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The name of their account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    /// Their `userName`, in any case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_name: Option<String>,
    /// Their id in the directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Their address, in any case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// How many to skip.
    pub offset: usize,
    /// The most to return.
    pub limit: Limit,
}

/// A page of accounts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AccountPage {
    /// How many fit, on all pages.
    pub total: usize,
    /// The oldest first.
    pub accounts: Vec<AccountInfo>,
}

/// One person's account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AccountInfo {
    /// It never changes, not even in a restore, and is never used again.
    pub id: String,
    /// The name of the account.
    pub user: String,
    /// Their name in the directory, or else the account's.
    pub user_name: String,
    /// Whether the directory has set that name.
    pub is_managed: bool,
    /// Their id in the directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// What else the directory has stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attributes: Option<String>,
    /// Their address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The name that others see.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub display_name: Option<String>,
    /// Whether it is not deactivated, or `keep_account` has left its person another active one.
    pub active: bool,
    /// Whether it was provisioned, and nobody has used it.
    pub unclaimed: bool,
    /// Whether they are an administrator.
    pub admin: bool,
    /// When it was created.
    pub created: String,
}

impl QueryHandler for Accounts {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for Accounts {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let fitting = self.fitting(chat);
        let mut bytes = 0;
        let page = fitting.iter().skip(self.offset).take(self.limit.get()).take_while(|(_, user)| {
            bytes +=
                1024 + chat.directory_entry(*user).iter().flatten().map(|text| text.len()).sum::<usize>();
            bytes <= PAGE_BYTES
        });
        let accounts = page.map(|(id, user)| describe(chat, *id, *user)).collect();
        Ok(Plan::Reply(QueryReply::Accounts(Box::new(AccountPage { total: fitting.len(), accounts }))))
    }
}

impl Accounts {
    /// The oldest first.
    pub(in crate::chat::accounts) fn fitting<'a>(&self, chat: &'a ChatState) -> Cow<'a, [(PersonId, Index)]> {
        let accounts = &chat.accounts;
        let mut people = if let Some(id) = &self.id {
            chat.directory_people(
                PersonId::parse(id).and_then(|id| accounts.directory.people.get(&id).copied()),
            )
        } else if let Some(text) = self.indexed_text() {
            chat.directory_people(accounts.indexes.shortlist.find(&text))
        } else {
            return Cow::Borrowed(&accounts.indexes.directory);
        };
        people.retain(|(id, user)| self.fits(chat, *id, *user));
        Cow::Owned(people)
    }

    fn indexed_text(&self) -> Option<String> {
        let name = self.account.as_deref().or(self.user_name.as_deref()).map(fold_user_name);
        name.or_else(|| self.external_id.as_deref().map(|id| Trace::ExternalId.of(id)))
            .or_else(|| self.email.as_deref().map(|address| Trace::Address.of(address)))
    }

    pub(in crate::chat::accounts) fn fits(&self, chat: &ChatState, id: PersonId, user: Index) -> bool {
        let [_, external_id, _] = chat.directory_entry(user);
        self.id.as_ref().is_none_or(|it| *it == id.to_string())
            && self.account.as_ref().is_none_or(|it| it == chat.accounts.names.display(user))
            && self.user_name.as_ref().is_none_or(|it| is_same_user_name(it, chat.user_name(user)))
            && self.external_id.as_deref().is_none_or(|it| Some(it) == external_id)
            && self.email.as_ref().is_none_or(|it| is_same_address(it, chat.email(user)))
    }
}

pub(super) fn describe(chat: &ChatState, id: PersonId, user: Index) -> AccountInfo {
    let [user_name, external_id, attributes] = chat.directory_entry(user).map(|it| it.map(str::to_owned));
    AccountInfo {
        id: id.to_string(),
        user: chat.accounts.names.display(user).to_owned(),
        user_name: chat.user_name(user).to_owned(),
        is_managed: user_name.is_some(),
        external_id,
        attributes,
        email: chat.email(user).map(str::to_owned),
        display_name: chat.display_name(user).map(str::to_owned),
        active: chat.is_person_active(user),
        unclaimed: chat.is_unused(user),
        admin: chat.accounts.is_admin(user),
        created: timestamp::format(id.created()),
    }
}
