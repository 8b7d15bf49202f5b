use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::apps::assistants::{Prompt, has_length};
use crate::apps::commands::{MAX_COMMANDS, normalize_name};
use crate::apps::settings::SUBSCRIPTIONS;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::invalid::{normalize_line, require};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Replaces all settings of a bot. A key that is left out goes back to its default. `apps` returns the present ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct SetBotSettings(pub Box<BotSettingsFields>);

/// The fields of [`SetBotSettings`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct BotSettingsFields {
    /// The bot, which the author manages.
    pub bot: NameRef,
    /// The events that it gets, from the `subscriptions` of `apps`. Without this key, it gets messages, mentions, reactions and joins.
    pub events: Option<Vec<String>>,
    /// Up to 20 entries for people's menus.
    #[serde(default)]
    pub shortcuts: Vec<Shortcut>,
    /// Whether it has a Home tab.
    #[serde(default)]
    pub home: bool,
    /// Whether it is an assistant.
    #[serde(default)]
    pub assistant: bool,
    /// What that assistant does, in up to 300 characters.
    pub description: Option<Text>,
    /// Up to four questions that the assistant always suggests.
    #[serde(default)]
    pub prompts: Vec<Prompt>,
    /// The commands in whose texts it gets people and channels as Slack's ids.
    #[serde(default)]
    pub escaped_commands: Vec<String>,
}

/// An entry of a bot in people's menus.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Shortcut {
    /// Where it is offered.
    #[serde(rename = "type")]
    pub kind: ShortcutKind,
    /// What the bot knows it by, in up to 255 characters.
    pub callback_id: String,
    /// Its label, in up to 300 characters.
    pub name: Text,
    /// What it does, in up to 300 characters.
    pub description: Option<Text>,
}

/// Where a shortcut is offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShortcutKind {
    /// Everywhere.
    Global,
    /// In the menu of a message.
    Message,
}

impl Shortcut {
    /// The most shortcuts of a bot.
    pub const MAX: usize = 20;

    const CALLBACK_CHARS: usize = 255;

    /// A shortcut. Its description may be empty.
    pub fn new(kind: ShortcutKind, callback_id: &str, name: &str, description: &str) -> Self {
        let description = (!description.is_empty()).then(|| description.into());
        Self { kind, callback_id: callback_id.to_owned(), name: name.into(), description }
    }

    /// Whether it has a name and a callback id, and they are within their limits.
    pub fn is_valid(&self) -> bool {
        has_length(&self.name, SetBotSettings::TEXT_CHARS)
            && (1..=Self::CALLBACK_CHARS).contains(&self.callback_id.chars().count())
    }
}

impl SetBotSettings {
    /// The most characters of a description, and of a shortcut's name.
    pub const TEXT_CHARS: usize = 300;

    /// The request for the defaults.
    pub fn new(bot: NameRef) -> Self {
        Self(Box::new(BotSettingsFields {
            bot,
            events: None,
            shortcuts: Vec::new(),
            home: false,
            assistant: false,
            description: None,
            prompts: Vec::new(),
            escaped_commands: Vec::new(),
        }))
    }

    /// The kind and the callback id of each shortcut.
    pub fn callbacks(&self) -> BTreeSet<(ShortcutKind, String)> {
        self.0.shortcuts.iter().map(|shortcut| (shortcut.kind, shortcut.callback_id.clone())).collect()
    }

    fn check_shortcuts(&mut self) -> Result<(), InvalidKey> {
        let shortcuts = &self.0.shortcuts;
        require(
            shortcuts.iter().all(Shortcut::is_valid),
            "shortcuts",
            "uma lista de atalhos, cada um com `name` de até 300 caracteres e `callback_id` de até 255",
            "a list of shortcuts, each with a `name` of up to 300 characters and a `callback_id` of up to 255",
        )?;
        require(
            self.callbacks().len() == shortcuts.len(),
            "shortcuts",
            "uma lista em que nenhum `callback_id` se repete no mesmo `type`",
            "a list in which no `callback_id` appears twice with the same `type`",
        )?;
        self.0.shortcuts.iter_mut().try_for_each(|shortcut| check_description(&mut shortcut.description))
    }
}

fn check_description(description: &mut Option<Text>) -> Result<(), InvalidKey> {
    let fits = normalize_line(description) <= Some(SetBotSettings::TEXT_CHARS);
    description.take_if(|text| text.is_empty());
    require(fits, "description", "um texto de até 300 caracteres", "a text of up to 300 characters")
}

impl OperationHandler for SetBotSettings {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let mut fields = vec![Field::ExistingName(NameKind::User, "bot", &mut keys.bot)];
        fields.extend(keys.description.as_mut().map(|text| Field::Text("description", text)));
        for shortcut in &mut keys.shortcuts {
            fields.push(Field::Text("shortcuts", &mut shortcut.name));
            fields.extend(shortcut.description.as_mut().map(|text| Field::Text("shortcuts", text)));
        }
        for prompt in &mut keys.prompts {
            fields.extend([&mut prompt.title, &mut prompt.message].map(|text| Field::Text("prompts", text)));
        }
        fields
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        let keys = &mut *self.0;
        if is_restored {
            // A backup has no texts of settings that were replaced.
            keys.shortcuts.retain(Shortcut::is_valid);
            keys.prompts.retain(Prompt::is_valid);
        }
        require(
            keys.shortcuts.len() <= Shortcut::MAX,
            "shortcuts",
            "uma lista de até 20 atalhos",
            "a list of up to 20 shortcuts",
        )?;
        require(
            is_restored || keys.events.iter().flatten().all(|event| SUBSCRIPTIONS.contains(&event.as_str())),
            "events",
            "uma lista de eventos que `apps` informa em `subscriptions`, como `app_mention` e `message.im`",
            "a list of events that `apps` names in `subscriptions`, such as `app_mention` and `message.im`",
        )?;
        if let Some(events) = &mut keys.events {
            // Nothing erases the list, not even if the write is refused.
            let mut seen = BTreeSet::new();
            events.retain(|event| seen.insert(event.clone()));
        }
        require(
            Prompt::are_valid(&keys.prompts),
            "prompts",
            "uma lista de até 4 sugestões, cada uma com `title` de até 300 caracteres e `message` de até 8 KiB",
            "a list of up to 4 prompts, each with a `title` of up to 300 characters and a `message` of up to 8 KiB",
        )?;
        let commands = &mut keys.escaped_commands;
        require(
            commands.len() <= MAX_COMMANDS && commands.iter_mut().try_for_each(normalize_name).is_ok(),
            "escaped_commands",
            "uma lista de nomes de comandos",
            "a list of names of commands",
        )?;
        check_description(&mut keys.description)?;
        self.check_shortcuts()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::BotSettings.of_user(&self.0.bot))
    }
}
