//! Compares what a manifest asks for with what Papo has.

use serde::Serialize;
use serde_json::Value;

use super::name;
use crate::fields::Origin::Slack;

/// The events that bots get.
const EVENTS: &str = "app_mention member_joined_channel message.channels message.groups message.im message.mpim \
                      reaction_added reaction_removed";
/// The scopes whose main methods or events exist, separated by spaces.
pub const SCOPES: &str = "app_mentions:read channels:history channels:join channels:read chat:write chat:write.public commands \
                      connections:write files:read files:write groups:history groups:read im:history im:read im:write incoming-webhook \
                      mpim:history mpim:read mpim:write reactions:read reactions:write team:read users:read";

/// Something that an app asks for in vain.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[non_exhaustive]
pub struct Lack {
    /// What sort of thing it is.
    pub kind: Kind,
    /// Its name or its key in the manifest. It is never an address, which could hold a secret.
    pub name: String,
}

/// The sorts of [`Lack`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Kind {
    /// Delivery to an address of the app, instead of Socket Mode.
    HttpDelivery,
    /// An event that is never sent.
    Event,
    /// An entry in Slack's menus.
    Shortcut,
    /// The app's Home tab.
    AppHome,
    /// The panel of an assistant or an agent.
    Assistant,
    /// Previews of links.
    Unfurl,
    /// A workflow, or a step of one.
    Workflow,
    /// Menus that ask the app for their options.
    ExternalMenu,
    /// A scope or an event for acting as a person.
    UserToken,
    /// Installing the app, or renewing its tokens, with OAuth.
    Oauth,
    /// A scope whose methods do not exist.
    Scope,
    /// Any other feature.
    Other,
}

/// Returns each lack once, sorted by kind.
pub(super) fn of(manifest: &Value) -> Vec<Lack> {
    let at = |path: &str| manifest.pointer(path).unwrap_or(&Value::Null);
    let mut lacks = Vec::new();
    let mut add = |kind, name: String| lacks.extend((!name.is_empty()).then_some(Lack { kind, name }));
    for (kind, path, present) in [
        (Kind::Event, "/settings/event_subscriptions/bot_events", EVENTS),
        (Kind::Scope, "/oauth_config/scopes/bot", SCOPES),
        (Kind::UserToken, "/oauth_config/scopes/user", ""),
        (Kind::UserToken, "/settings/event_subscriptions/user_events", ""),
        (Kind::Shortcut, "/features/shortcuts", ""),
        (Kind::Unfurl, "/features/unfurl_domains", ""),
        (Kind::Workflow, "/features/workflow_steps", ""),
    ] {
        let names =
            Slack.items(at(path)).map(|it| name(it.get("name").or(it.get("callback_id")).unwrap_or(it)));
        names.filter(|name| !present.split(' ').any(|it| it == name)).for_each(|name| add(kind, name));
    }
    for (kind, path) in [
        (Kind::AppHome, "/features/app_home/home_tab_enabled"),
        (Kind::Event, "/settings/event_subscriptions/metadata_subscriptions"),
        (Kind::ExternalMenu, "/settings/interactivity/message_menu_options_url"),
        (Kind::Oauth, "/oauth_config/redirect_urls"),
        (Kind::Oauth, "/settings/token_rotation_enabled"),
        (Kind::Oauth, "/external_auth_providers"),
        (Kind::Other, "/settings/allowed_ip_address_ranges"),
        (Kind::Other, "/datastores"),
    ] {
        if is_set(at(path)) {
            add(kind, path.rsplit('/').next().unwrap_or_default().to_owned());
        }
    }
    keys(at("/functions")).chain(keys(at("/workflows"))).for_each(|key| add(Kind::Workflow, key));
    for key in keys(at("/features")) {
        match key.as_str() {
            "app_home" | "bot_user" | "shortcuts" | "slash_commands" | "unfurl_domains"
            | "workflow_steps" => {}
            "assistant_view" | "agent_view" => add(Kind::Assistant, key),
            "rich_previews" => add(Kind::Unfurl, key),
            _ => add(Kind::Other, key),
        }
    }
    // In Socket Mode, Slack ignores these addresses too.
    if !is_set(at("/settings/socket_mode_enabled")) {
        for key in ["event_subscriptions", "interactivity"] {
            if is_set(&manifest["settings"][key]["request_url"]) {
                add(Kind::HttpDelivery, key.to_owned());
            }
        }
        if Slack.items(at("/features/slash_commands")).any(|it| is_set(&it["url"])) {
            add(Kind::HttpDelivery, "slash_commands".to_owned());
        }
    }
    lacks.sort();
    lacks.dedup();
    lacks
}

fn keys(object: &Value) -> impl Iterator<Item = String> {
    let entries = object.as_object().into_iter().flatten();
    entries.filter(|(_, value)| is_set(value)).map(|(key, _)| name(&key.as_str().into()))
}

fn is_set(value: &Value) -> bool {
    match value {
        Value::Array(items) => !items.is_empty(),
        Value::Object(fields) => !fields.is_empty(),
        _ => !["", "false", "no", "off", "0"].contains(&name(value).to_lowercase().as_str()),
    }
}
