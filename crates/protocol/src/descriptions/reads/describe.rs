use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, PAGE_ITEMS, QueryFacts, QueryHandler};

/// Tells what `people`, `directory` and `file` do not. What the asker may not see is left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Describe {
    /// Names of accounts. The two lists may have 200 items together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<NameRef>,
    /// Names of channels.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub channels: Vec<NameRef>,
    /// Adds the active account with this address, if `people` shows that address to the asker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// A file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<FileId>,
}

/// The reply to `describe`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Descriptions {
    /// The accounts.
    pub people: Vec<PersonDescription>,
    /// The channels.
    pub channels: Vec<ChannelDescription>,
    /// The index of the message that has the file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target: Option<Index>,
}

/// More about an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PersonDescription {
    /// Its name.
    pub user: String,
    /// When it was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created: Option<String>,
    /// Its zone, as in `local_time`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
}

/// More about a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelDescription {
    /// Its first name.
    pub channel: String,
    /// Its creation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created: Option<Authorship>,
    /// The last change of its subject.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject_set: Option<Authorship>,
}

/// When something was done, and by whom.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Authorship {
    /// The time.
    pub timestamp: String,
    /// The author, if the asker may see that account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
}

impl QueryHandler for Describe {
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
        if self.users.len() + self.channels.len() <= PAGE_ITEMS {
            Ok(())
        } else {
            Err(BadKey::Range("users"))
        }
    }
}
