//! Names what Papo ignores of a manifest.

use serde::Serialize;
use serde_json::Value;

use super::{SCOPES, is_set, name};
use crate::fields::Origin::Slack;

/// Each object that is looked into, by its path, with the kind of its other keys, and the keys that are read or named elsewhere.
const OBJECTS: [(&str, Kind, &str); 17] = [
    ("", Kind::Other, "$schema _metadata functions workflows"),
    ("/display_information", Kind::Appearance, "name"),
    ("/features", Kind::Other, "unfurl_domains workflow_steps"),
    ("/features/agent_view", Kind::Assistant, "agent_description"),
    ("/features/agent_view/suggested_prompts", Kind::Assistant, "title message"),
    ("/features/app_home", Kind::AppHome, "home_tab_enabled messages_tab_enabled"),
    ("/features/assistant_view", Kind::Assistant, "assistant_description"),
    ("/features/assistant_view/suggested_prompts", Kind::Assistant, "title message"),
    ("/features/bot_user", Kind::Appearance, "display_name"),
    ("/features/shortcuts", Kind::Other, "name type callback_id description"),
    ("/features/slash_commands", Kind::Other, "command description usage_hint should_escape url"),
    ("/oauth_config", Kind::Oauth, ""),
    ("/oauth_config/scopes", Kind::Other, "bot bot_optional user user_optional"),
    ("/settings", Kind::Other, "socket_mode_enabled"),
    ("/settings/event_subscriptions", Kind::Event, "request_url bot_events user_events"),
    ("/settings/incoming_webhooks", Kind::Other, "incoming_webhooks_enabled"),
    ("/settings/interactivity", Kind::Other, "is_enabled request_url message_menu_options_url"),
];
/// The keys that hold lists of such objects.
const LISTS: [&str; 3] = ["shortcuts", "slash_commands", "suggested_prompts"];

/// Something that an app asks for in vain.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Lack {
    /// What sort of thing it is.
    pub kind: Kind,
    /// Its name or its key in the manifest. It is never an address, which could hold a secret.
    pub name: String,
}

/// The sorts of [`Lack`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// An event that is never sent.
    Event,
    /// A shortcut that is incomplete, repeated, or one too many.
    Shortcut,
    /// A setting of the app's other tabs.
    AppHome,
    /// A part of an assistant.
    Assistant,
    /// Previews of links.
    Unfurl,
    /// A workflow, or a step of one.
    Workflow,
    /// A scope or an event for acting as a person.
    UserToken,
    /// Installing the app, or renewing its tokens, with OAuth.
    Oauth,
    /// A scope whose methods do not exist.
    Scope,
    /// How Slack presents the app.
    Appearance,
    /// Any other key, also an unknown one.
    Other,
}

impl Lack {
    /// Names an item, or its list if the item has no name.
    pub(super) fn of_item(kind: Kind, item: &Value, list: &str) -> Self {
        let mut names = [item, &item["name"], &item["title"], &item["command"], &item["callback_id"]]
            .into_iter()
            .map(name);
        Self { kind, name: names.find(|name| !name.is_empty()).unwrap_or_else(|| list.to_owned()) }
    }
}

/// Returns all lacks but those among the commands and the [settings](super::Settings).
pub(super) fn of(manifest: &Value) -> Vec<Lack> {
    let mut lacks = Vec::new();
    add_unread_keys(manifest, "", &mut lacks);
    for (kind, parent, key) in [
        (Kind::Scope, &manifest["oauth_config"]["scopes"], "bot"),
        (Kind::Scope, &manifest["oauth_config"]["scopes"], "bot_optional"),
        (Kind::UserToken, &manifest["oauth_config"]["scopes"], "user"),
        (Kind::UserToken, &manifest["oauth_config"]["scopes"], "user_optional"),
        (Kind::UserToken, &manifest["settings"]["event_subscriptions"], "user_events"),
        (Kind::Unfurl, &manifest["features"], "unfurl_domains"),
        (Kind::Workflow, &manifest["features"], "workflow_steps"),
    ] {
        let named = Slack.items(&parent[key]).map(|item| Lack::of_item(kind, item, key));
        lacks.extend(named.filter(|lack| kind != Kind::Scope || !has_word(SCOPES, &lack.name)));
    }
    let workflows = set_keys(&manifest["functions"]).chain(set_keys(&manifest["workflows"]));
    lacks.extend(workflows.map(|(key, _)| Lack { kind: Kind::Workflow, name: name(&key.into()) }));
    // People can always write to a bot.
    if manifest.pointer("/features/app_home/messages_tab_enabled").is_some_and(|value| !is_set(value)) {
        lacks.push(Lack { kind: Kind::AppHome, name: "messages_tab_enabled".to_owned() });
    }
    lacks
}

fn add_unread_keys(object: &Value, path: &str, lacks: &mut Vec<Lack>) {
    let find = |path: &str| OBJECTS.into_iter().find(|(known, ..)| *known == path);
    let Some((_, kind, read)) = find(path) else { return };
    for (key, value) in set_keys(object).filter(|(key, _)| !has_word(read, key)) {
        let path = format!("{path}/{key}");
        if find(&path).is_some() && (value.is_object() || LISTS.contains(&key)) {
            Slack.items(value).for_each(|item| add_unread_keys(item, &path, lacks));
            continue;
        }
        let kind = match key {
            "token_rotation_enabled" | "external_auth_providers" => Kind::Oauth,
            "rich_previews" => Kind::Unfurl,
            "function_runtime" => Kind::Workflow,
            _ => kind,
        };
        lacks.push(Lack { kind, name: name(&key.into()) });
    }
}

fn has_word(words: &str, wanted: &str) -> bool {
    words.split_whitespace().any(|word| word == wanted)
}

/// A key that is empty or switched off asks for nothing.
fn set_keys(object: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let entries = object.as_object().into_iter().flatten();
    entries.filter(|(_, value)| is_set(value)).map(|(key, value)| (key.as_str(), value))
}
