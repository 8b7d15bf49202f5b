//! The settings that a manifest gives its bot.

use std::collections::BTreeSet;

use papo_protocol::log::NameRef;
use papo_protocol::operation::{
    BotSettingsFields, OperationHandler, SetBotSettings, SetCommand, Shortcut, ShortcutKind,
};
use papo_protocol::{Prompt, SUBSCRIPTIONS};
use serde::Serialize;
use serde_json::Value;

use super::{Kind, Lack, command, is_set, name};
use crate::fields::Origin::Slack;
use crate::fields::one_line;

/// Events about things that never happen in Papo, so that no app misses them.
const NEEDLESS_EVENTS: [&str; 4] =
    ["app_rate_limited", "app_uninstalled", "channel_id_changed", "tokens_revoked"];

/// The keys of the request `bot_settings`, which explains them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Settings {
    #[serde(skip_serializing_if = "Option::is_none")]
    events: Option<BTreeSet<String>>,
    shortcuts: Vec<Shortcut>,
    home: bool,
    assistant: bool,
    #[serde(skip_serializing_if = "String::is_empty")]
    description: String,
    prompts: Vec<Prompt>,
    escaped_commands: BTreeSet<String>,
}

impl Settings {
    /// The write that gives them to a bot.
    pub fn for_bot(&self, bot: NameRef) -> SetBotSettings {
        SetBotSettings(Box::new(BotSettingsFields {
            bot,
            events: self.events.clone().map(Vec::from_iter),
            shortcuts: self.shortcuts.clone(),
            home: self.home,
            assistant: self.assistant,
            description: (!self.description.is_empty()).then(|| self.description.as_str().into()),
            prompts: self.prompts.clone(),
            escaped_commands: self.escaped_commands.iter().cloned().collect(),
        }))
    }

    /// Whatever the chat would refuse is added to `lacks` instead.
    pub(super) fn of(manifest: &Value, lacks: &mut Vec<Lack>) -> Self {
        let features = &manifest["features"];
        let views = [&features["agent_view"], &features["assistant_view"]];
        let descriptions = [&views[0]["agent_description"], &views[1]["assistant_description"]];
        let commands = Slack.items(&features["slash_commands"]);
        Self {
            events: events(&manifest["settings"]["event_subscriptions"]["bot_events"], lacks),
            shortcuts: shortcuts(&features["shortcuts"], lacks),
            home: is_set(&features["app_home"]["home_tab_enabled"]),
            assistant: views.iter().any(|view| view.is_object()),
            description: descriptions.into_iter().map(line).find(|text| !text.is_empty()).unwrap_or_default(),
            prompts: prompts(views, lacks),
            escaped_commands: commands.filter_map(escaped_command).collect(),
        }
    }
}

fn line(value: &Value) -> String {
    one_line(&Slack.text(value), SetBotSettings::TEXT_CHARS)
}

fn events(list: &Value, lacks: &mut Vec<Lack>) -> Option<BTreeSet<String>> {
    let mut events = BTreeSet::new();
    for event in Slack.items(list) {
        let name = name(event);
        if SUBSCRIPTIONS.contains(&name.as_str()) {
            events.insert(name);
        } else if !NEEDLESS_EVENTS.contains(&name.as_str()) {
            lacks.push(Lack::of_item(Kind::Event, event, "bot_events"));
        }
    }
    (!list.is_null()).then_some(events)
}

fn shortcuts(list: &Value, lacks: &mut Vec<Lack>) -> Vec<Shortcut> {
    let mut shortcuts = Vec::<Shortcut>::new();
    for item in Slack.items(list) {
        let is_new = |new: &Shortcut| {
            shortcuts.iter().all(|known| known.kind != new.kind || known.callback_id != new.callback_id)
        };
        match shortcut(item).filter(is_new) {
            Some(shortcut) if shortcuts.len() < Shortcut::MAX => shortcuts.push(shortcut),
            _ => lacks.push(Lack::of_item(Kind::Shortcut, item, "shortcuts")),
        }
    }
    shortcuts
}

fn shortcut(item: &Value) -> Option<Shortcut> {
    let kind: ShortcutKind = serde_json::from_value(name(&item["type"]).to_lowercase().into()).ok()?;
    let shortcut = Shortcut::new(
        kind,
        &Slack.text(&item["callback_id"]),
        &line(&item["name"]),
        &line(&item["description"]),
    );
    shortcut.is_valid().then_some(shortcut)
}

fn prompts(views: [&Value; 2], lacks: &mut Vec<Lack>) -> Vec<Prompt> {
    let mut prompts = Vec::new();
    for item in views.into_iter().flat_map(|view| Slack.items(&view["suggested_prompts"])) {
        let prompt = Prompt::new(&line(&item["title"]), Slack.text(&item["message"]).trim());
        if prompt.is_valid() && prompts.len() < Prompt::MAX {
            prompts.push(prompt);
        } else {
            lacks.push(Lack::of_item(Kind::Assistant, item, "suggested_prompts"));
        }
    }
    prompts
}

/// A command with an invalid name is refused by itself, and must not take the settings with it.
fn escaped_command(item: &Value) -> Option<String> {
    let mut request = SetCommand::new(NameRef::NONE, &command(item).name, None);
    request.check(false).ok()?;
    is_set(&item["should_escape"]).then_some(request.name)
}
