use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::operation::{SetBotSettings, Shortcut};
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Operation, Prompt, Refusal, SUBSCRIPTIONS};
use crate::log::{Entry, Index, NameKind, NameRef, Text};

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
    /// Returns all but the texts, or `None` if the bot is not for this user.
    fn seen_by(chat: &ChatState, user: Index, bot: Index) -> Option<Self> {
        let usable = chat.may_use_bot(user, bot);
        let knows_all = user == bot || chat.may_manage_bot(user, bot);
        let mut app = Self {
            bot: chat.user_names().display(bot).to_owned(),
            usable,
            home: chat.has_home(bot),
            chats: chat.has_chats(bot),
            addresses: chat.sees_addresses(bot),
            ..Self::default()
        };
        if let Some(settings) = chat.bot_settings(bot) {
            app.assistant = settings.assistant;
            app.hears_opening = chat.hears_opening(bot);
            if knows_all {
                app.events.clone_from(&settings.events);
                app.escaped_commands.clone_from(&settings.escaped_commands);
            }
        }
        (usable || knows_all).then_some(app)
    }

    /// Leaves out what newer settings have erased meanwhile.
    fn with_texts(mut self, entry: Option<&Entry>) -> Self {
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

impl QueryRule for ListApps {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user.unwrap_or(OPERATOR);
        let mut bots: BTreeSet<_> =
            chat.apps.settings.keys().chain(&chat.apps.address_readers).copied().collect();
        if let Some(name) = &self.bot {
            let wanted = name.name().and_then(|name| chat.user_names().find(name));
            bots.retain(|bot| Some(*bot) == wanted);
        }
        let with_entry = |bot| {
            Some((AppInfo::seen_by(chat, user, bot)?, chat.bot_settings(bot).map(|settings| settings.entry)))
        };
        let listed: Vec<_> = bots.into_iter().filter_map(with_entry).collect();
        Ok(Plan::read(
            move |tables| {
                let apps = listed
                    .into_iter()
                    .map(|(app, entry)| app.with_texts(entry.and_then(|entry| tables.entry(entry)).as_ref()));
                apps.collect::<Vec<_>>()
            },
            |apps, _, _| {
                let subscriptions = SUBSCRIPTIONS.iter().copied().map(str::to_owned).collect();
                Ok(QueryReply::ListApps(Box::new(AppList { apps, subscriptions })))
            },
        ))
    }
}
