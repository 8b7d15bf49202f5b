use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::BaseLanguage;
use crate::log::{NameKind, NameRef};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the asker's tokens and those of the bots that they manage, or the hooks of a channel. An operator gets all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Tokens {
    /// The channel whose hooks are wanted. The asker moderates it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// Whether the hooks of all channels that the asker moderates are wanted instead of the tokens. A `channel` overrides it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hooks: bool,
}

/// Tokens, without their secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TokenList {
    /// Oldest first.
    pub tokens: Vec<TokenInfo>,
    /// The names of the bots that the asker manages.
    pub bots: Vec<String>,
    /// Those of them that the file of `papo apply` names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub declared_bots: Vec<String>,
    /// Whether the asker may create a bot.
    pub may_create_bot: bool,
}

/// One token or hook.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TokenInfo {
    /// What revokes it.
    pub id: u64,
    /// Its label, or the name of the hook.
    pub name: String,
    /// The account that it speaks for.
    pub user: String,
    /// The present name of the channel, if it is a hook.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// When it was created.
    pub created: String,
    /// Whether that account is a bot's or a hook's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bot: bool,
    /// Who made it, unless an operator did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The settings of a hook, as `hook_settings` takes them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settings: Option<HookInfo>,
    /// Whether it comes from the file of `papo apply`. Once it is revoked, that file needs another one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub declared: bool,
}

/// The settings of a hook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HookInfo {
    /// The present names of the people and handles that its alerts mention.
    pub notify: Vec<String>,
    /// The longest pause between two calls, in seconds, if it expects any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expect_every: Option<u32>,
    /// The language of the texts that Papo writes for it.
    pub language: BaseLanguage,
    /// Whether it has posted that its calls have stopped, and has had none since.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub silent: bool,
}

impl QueryHandler for Tokens {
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
        self.channel.iter_mut().map(|channel| (NameKind::Channel, channel)).collect()
    }
}
