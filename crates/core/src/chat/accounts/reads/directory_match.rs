use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::accounts::describe;
use crate::chat::Refusal;
use crate::chat::accounts::identify::identify;
use crate::chat::accounts::identify::{Claims, Doubt, Identification, Source};
use crate::chat::query::{AccountInfo, Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::{NameKind, NameRef};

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

impl QueryRule for MatchDirectory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let person = self.person.as_ref().map(|name| chat.named_user(name)).transpose()?;
        let source = if person.is_some() { Source::DirectoryUpdate } else { Source::Directory };
        let claims = Claims {
            external_id: self.external_id.as_deref(),
            user_name: self.user_name.as_deref(),
            address: self.email.as_deref(),
            ..chat.claims_of_identity(source, self.identity.as_deref().unwrap_or_default())
        };
        let found = match person {
            Some(user) => identify(&claims, [chat.candidate(user)]),
            None => chat.identify(&claims),
        };
        let (user, doubt) = match found {
            Identification::Stranger => return Ok(Plan::Reply(QueryReply::MatchDirectory(Box::default()))),
            Identification::Known(user) | Identification::Proven(user) => (user, None),
            Identification::Doubtful(user, doubt) => (user, Some(doubt)),
        };
        let is_decided =
            chat.is_safe_from_admins(user) || chat.is_removed(user) && !chat.is_suspended_by_directory(user);
        let twin =
            claims.connected.filter(|other| *other != user && chat.decision_on_twins(user, *other).is_none());
        Ok(Plan::Reply(QueryReply::MatchDirectory(Box::new(DirectoryMatch {
            account: chat.person_id(user).map(|id| describe(chat, id, user)),
            doubt,
            managed: chat.is_managed(user),
            disposable: chat.is_blank(user) && !is_decided,
            twin: twin.map(|twin| chat.user_names().display(twin).to_owned()),
        }))))
    }
}
