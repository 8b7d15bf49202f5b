use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Entry, NameKind, NameRef, Text};
use crate::operation::{SetBotSettings, Shortcut};
use crate::query::{Audience, QueryFacts, QueryHandler};
use crate::{Operation, Prompt};

/// Lists the settings of the bots that the asker can use or manages. The signal `team_changed` tells of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListApps {
    /// Only this bot is listed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bot: Option<NameRef>,
}

/// The bots that have settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AppList {
    /// The oldest bot comes first.
    pub apps: Vec<AppInfo>,
    /// The events to which a bot can subscribe.
    pub subscriptions: Vec<String>,
}

/// The settings of one bot. `bot_settings` explains most keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct AppInfo {
    /// Its name.
    pub bot: String,
    /// Whether the asker can use it now.
    pub usable: bool,
    /// Its entries for menus.
    pub shortcuts: Vec<Shortcut>,
    /// Whether it has a Home tab.
    pub home: bool,
    /// Whether it wants to hear that somebody opens its conversation.
    pub hears_opening: bool,
    /// Whether it is an assistant.
    pub assistant: bool,
    /// Whether each private message to it outside threads starts a chat.
    pub chats: bool,
    /// What the assistant does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The questions that the assistant always suggests.
    pub prompts: Vec<Prompt>,
    /// Whether it sees e-mail addresses.
    pub addresses: bool,
    /// Its subscriptions, if it has named any. Only the bot and its managers get these and the escaped commands.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<BTreeSet<String>>,
    /// The commands in whose texts it gets ids.
    pub escaped_commands: BTreeSet<String>,
}

impl AppInfo {
    /// Leaves out what newer settings have erased meanwhile.
    pub fn with_texts(mut self, entry: Option<&Entry>) -> Self {
        if let Some(Operation::SetBotSettings(SetBotSettings(keys))) =
            entry.and_then(|entry| entry.payload.operation())
        {
            self.description = keys.description.as_ref().and_then(Text::as_str).map(str::to_owned);
            self.shortcuts = keys.shortcuts.iter().filter(|shortcut| shortcut.is_valid()).cloned().collect();
            self.prompts = keys.prompts.iter().filter(|prompt| prompt.is_valid()).cloned().collect();
        }
        self
    }
}

impl QueryHandler for ListApps {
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
        self.bot.iter_mut().map(|name| (NameKind::User, name)).collect()
    }
}
