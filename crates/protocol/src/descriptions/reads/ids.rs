use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, BadKey, PAGE_ITEMS, Person, QueryFacts, QueryHandler};

/// Translates between names and the ids that are never used again and outlast a restore. What is not found is left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindIds {
    /// Names of accounts or handles. The three lists may have 200 items together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<NameRef>,
    /// Names of channels.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub channels: Vec<NameRef>,
    /// Ids of accounts, handles or channels.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ids: Vec<String>,
}

/// Accounts and channels with their ids.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundIds {
    /// The ids.
    pub ids: LastingIds,
    /// The accounts among them, as `people` describes them.
    pub people: Vec<Person>,
}

/// Lasting ids. Each is a digit and ten digits or capitals. Slack's programs get it after a letter for its kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LastingIds {
    /// The id of the chat.
    pub team: String,
    /// The asker, and then other accounts.
    pub users: Vec<UserId>,
    /// Channels and groups.
    pub channels: Vec<ChannelId>,
    /// Handles such as `@designers`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub handles: Vec<UserId>,
}

/// An account and its id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UserId {
    /// The id.
    pub id: String,
    /// The name.
    pub user: String,
}

/// A channel and its id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelId {
    /// The id.
    pub id: String,
    /// Its first name.
    pub channel: String,
    /// Its present name.
    pub title: String,
    /// Whether only members see it.
    pub private: bool,
    /// Whether it is a private conversation of several people.
    pub group: bool,
}

impl QueryHandler for FindIds {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let users = self.users.iter_mut().map(|name| (NameKind::User, name));
        users.chain(self.channels.iter_mut().map(|name| (NameKind::Channel, name))).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let count = self.users.len() + self.channels.len() + self.ids.len();
        if count <= PAGE_ITEMS { Ok(()) } else { Err(BadKey::Range("ids")) }
    }
}
