use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::address;
use crate::accounts::directory::fold_user_name;
use crate::accounts::profile::Profile;
use crate::accounts::traces::Trace;
use crate::query::{Audience, Limit, QueryFacts, QueryHandler};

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
    /// Their title, department and telephone number.
    #[serde(default, skip_serializing_if = "Profile::is_empty")]
    pub profile: Profile,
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

impl Accounts {
    /// The text under which the index has the accounts that it asks for.
    pub fn indexed_text(&self) -> Option<String> {
        let name = self.account.as_deref().or(self.user_name.as_deref()).map(fold_user_name);
        name.or_else(|| self.external_id.as_deref().map(|id| Trace::ExternalId.of(id)))
            .or_else(|| self.email.as_deref().map(|email| Trace::Address.of(&address::repair(email))))
    }
}
