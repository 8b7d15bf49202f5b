use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::matching::identify::Doubt;
use crate::query::{AccountInfo, Audience, QueryFacts, QueryHandler};

/// Tells which account is that of a person in the company's directory. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MatchDirectory {
    /// The account that the directory is about to change, unless it creates the person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
    /// Their `userName`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_name: Option<String>,
    /// Their id in the directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Their address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The identity of single sign-on that they have if that id is their `sub`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identity: Option<String>,
}

/// What the chat knows of that person.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DirectoryMatch {
    /// The account that is or may be theirs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<AccountInfo>,
    /// Why the directory must leave that account to an administrator.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub doubt: Option<Doubt>,
    /// Whether a directory manages it.
    pub managed: bool,
    /// Whether nothing was written or decided that deleting it would lose.
    pub disposable: bool,
    /// Another account that their single sign-on opens, unless an administrator has judged the pair.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub twin: Option<String>,
}

impl QueryHandler for MatchDirectory {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.person.iter_mut().map(|person| (NameKind::User, person)).collect()
    }
}
