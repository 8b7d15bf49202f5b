//! The `papo relay` command for an app that takes HTTP requests.

use serde_json::Value;

use super::{command, is_set};
use crate::fields::Origin::Slack;
use crate::fields::one_line;

/// Where Bolt listens by default. The manifest's own hosts are left out, because the relay runs beside the app.
const ORIGIN: &str = "http://localhost:3000";
const PATH: &str = "/slack/events";

/// Returns `None` for an app in Socket Mode, whose addresses Slack ignores too.
pub(super) fn command_line(manifest: &Value) -> Option<String> {
    let settings = &manifest["settings"];
    let subscriptions = &settings["event_subscriptions"];
    let events = path(&subscriptions["request_url"]);
    let mut others = Vec::new();
    for (flag, key) in [("--interactions ", "request_url"), ("--options ", "message_menu_options_url")] {
        others.extend(path(&settings["interactivity"][key]).map(|path| (flag.to_owned(), path)));
    }
    for item in Slack.items(&manifest["features"]["slash_commands"]) {
        let flag = format!("--command {}=", quote(&command(item).name.to_lowercase()));
        others.extend(path(&item["url"]).map(|path| (flag, path)));
    }
    let main = events.as_ref().or_else(|| others.first().map(|(_, path)| path));
    let main = main.filter(|_| !is_set(&settings["socket_mode_enabled"]))?;
    let mut words = vec![format!("papo relay {}", quote(&format!("{ORIGIN}{main}")))];
    // The default of `--options` is not the main address.
    let differing = others.iter().filter(|(flag, path)| path != main || flag == "--options ");
    words.extend(differing.map(|(flag, path)| format!("{flag}{}", quote(path))));
    if events.is_none() && !is_set(&subscriptions["bot_events"]) {
        words.push("--no-events".to_owned());
    }
    Some(words.join(" "))
}

/// Many manifests have a placeholder for the host, such as `${HOST}`, or for the whole address. So this takes no parser of URLs.
fn path(address: &Value) -> Option<String> {
    let address = Some(one_line(&Slack.text(address), usize::MAX)).filter(|text| !text.is_empty())?;
    let (rest, default) = address.split_once("://").map_or((&*address, PATH), |(_, rest)| (rest, "/"));
    let rest = rest.split(['?', '#']).next()?;
    Some(rest.find('/').map_or(default, |start| &rest[start..]).to_owned())
}

/// People paste the command into a shell, and somebody else may have written the manifest.
fn quote(word: &str) -> String {
    if word.chars().all(|sign| sign.is_alphanumeric() || "/:._-".contains(sign)) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', "%27").replace('\\', "%5C"))
    }
}
