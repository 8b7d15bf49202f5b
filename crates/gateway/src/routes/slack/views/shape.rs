//! A view as Slack describes it.

use papo_client::query::{BotEvent, ViewInfo};
use papo_protocol::log::Index;
use papo_slack::layout::with_defaults;
use serde_json::{Map, Value, json};

use super::content::KEYS;
use crate::routes::slack::ids::Timestamp;
use crate::routes::slack::names::Names;

const MICROS_DIGITS: usize = 16;

/// The id of a view of this stack. It holds a time, because a restored chat may give the index to another view.
pub(super) fn id(stack: &ViewInfo, index: Index) -> String {
    format!("V{index}T{:X}", Timestamp::of_time(&stack.opened).micros())
}

pub(super) fn index_in(id: &str) -> Option<Index> {
    id.strip_prefix('V')?.split_once('T')?.0.parse().ok()
}

pub(super) fn revision_in(hash: &str) -> Option<Index> {
    hash.split_once('.')?.1.parse().ok()
}

/// The person in a trigger only decides which private channels its view shows by name.
pub(in crate::routes::slack) fn trigger(event: &BotEvent, names: &Names) -> String {
    format!("{}.{}.{}", event.index, Timestamp::of_time(&event.timestamp).micros(), names.user(&event.user))
}

pub(super) fn parse_trigger(trigger: &str) -> Option<(Index, Timestamp, &str)> {
    let (index, rest) = trigger.split_once('.')?;
    let (micros, person) = rest.split_once('.')?;
    // A made-up trigger in Slack's own form must not pass for an expired one.
    let micros = micros.parse().ok().filter(|_| micros.len() == MICROS_DIGITS)?;
    Some((index.parse().ok()?, Timestamp::from_micros(micros), person))
}

/// Completes what the bot has sent. Its `state` is left empty.
pub(in crate::routes::slack) fn view(info: &ViewInfo, source: Map<String, Value>, names: &Names) -> Value {
    let mut view = json!({
        "id": id(info, info.view),
        "root_view_id": id(info, info.root),
        "previous_view_id": info.previous.map(|previous| id(info, previous)),
        "hash": format!("{}.{}", Timestamp::of_time(&info.opened).seconds(), info.revision),
        "team_id": names.team(),
        "app_installed_team_id": names.team(),
        "app_id": names.app(names.own()),
        "bot_id": names.bot(names.own()),
        "state": { "values": {} },
        "title": { "type": "plain_text", "text": "View Title", "emoji": true },
        "submit": null,
        "close": null,
        "callback_id": "",
        "external_id": "",
        "private_metadata": "",
        "clear_on_close": false,
        "notify_on_close": false,
    });
    for (key, value) in source.into_iter().filter(|(key, _)| KEYS.contains(&key.as_str())) {
        view[key] = with_defaults(&value);
    }
    view
}
