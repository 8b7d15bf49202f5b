use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::operation::DeclaredKeys;
use crate::query::{Audience, BadKey, PAGE_ITEMS, QueryFacts, QueryHandler};

/// Tells an operator what `papo apply` compares with its file. Without any key, it describes the whole chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct InspectTeam {
    /// A channel, even a private one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// Up to 200 names of accounts or handles, or e-mail addresses.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
    /// The ids of up to 200 tokens.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tokens: Vec<u64>,
}

/// What was asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TeamState {
    /// The whole chat.
    pub chat: Option<ChatSettings>,
    /// The channel, if there is one with that name.
    pub channel: Option<ChannelSettings>,
    /// One item for each of the `names`.
    pub names: Vec<NameUse>,
    /// Those of the `tokens` that have ended.
    pub revoked: Vec<u64>,
}

/// The settings of the whole chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ChatSettings {
    /// The name of the team.
    pub name: Option<String>,
    /// The age at which it erases messages.
    pub retention_days: Option<u32>,
    /// Whether it has ever had a message.
    pub has_messages: bool,
    /// The settings that the file had last time.
    pub declared: DeclaredKeys,
    /// The channels that it named.
    pub channels: Vec<String>,
    /// The bots that it named.
    pub bots: Vec<String>,
}

/// The settings of a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ChannelSettings {
    /// Its present name.
    pub name: String,
    /// Whether only members see it.
    pub private: bool,
    /// Whether it is read-only.
    pub archived: bool,
    /// Whether it is a private conversation of several people.
    pub group: bool,
    /// Whether new accounts join it.
    pub default: bool,
    /// Its subject.
    pub subject: Option<String>,
    /// Its handle.
    pub handle: Option<String>,
    /// Its owner.
    pub owner: Option<String>,
    /// The age at which it erases its messages.
    pub retention_days: Option<u32>,
    /// Whether anything has happened in it.
    pub has_history: bool,
    /// Whether the file has made or adopted it, or nobody has used it.
    pub is_adopted: bool,
    /// The settings that the file had last time, if it named the channel.
    pub declared: Option<DeclaredKeys>,
}

/// What has a name or an address.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct NameUse {
    /// What it is.
    pub holder: NameUser,
    /// Its name, as the chat spells it.
    pub name: String,
    /// Whether that account is deactivated.
    pub deactivated: bool,
    /// Whether it is in the `channel`.
    pub member: bool,
    /// Whether the word is somebody's display name or first name, which no handle can have.
    pub calls_a_person: bool,
    /// Whether the file has made or adopted that bot.
    pub is_adopted: bool,
}

/// What can have a name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NameUser {
    /// Nothing has it. An address counts only if exactly one active person has it, and has not just entered it themselves.
    #[default]
    Nobody,
    /// Somebody is invited under it, or has written under it without an account.
    Reserved,
    /// A person who is no guest.
    Person,
    /// A guest.
    Guest,
    /// A bot.
    Bot,
    /// Webhooks, or those that have ended.
    Hook,
    /// A handle.
    Handle,
}

impl QueryHandler for InspectTeam {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: false,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.channel.iter_mut().map(|channel| (NameKind::Channel, channel)).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let counts = [("names", self.names.len()), ("tokens", self.tokens.len())];
        let too_long = counts.into_iter().find(|(_, count)| *count > PAGE_ITEMS);
        too_long.map_or(Ok(()), |(key, _)| Err(BadKey::Range(key)))
    }
}
