//! What bots have stored beside their messages.

use std::collections::HashMap;

use papo_client::query::{Lookup, MessageSource, MessageSources};
use papo_protocol::log::Index;
use papo_slack::Source;
use serde_json::{Value, json};

use super::call::Caller;
use super::ids::Timestamp;
use crate::routes::refused::Refused;

/// The sources of those of the messages that have one. A plain token gets none.
pub(super) async fn of(caller: &Caller, messages: Vec<Index>) -> Result<HashMap<Index, Source>, Refused> {
    let found = if caller.has_slack_ids { read(caller, messages).await? } else { Vec::new() };
    Ok(found
        .into_iter()
        .filter_map(|message| Some((message.index, Source::parse(&message.source?))))
        .collect())
}

/// The coordinator answers this, so later reads see all that was confirmed at other gateways.
pub(super) async fn read(caller: &Caller, mut messages: Vec<Index>) -> Result<Vec<MessageSource>, Refused> {
    let mut found = Vec::new();
    while !messages.is_empty() {
        let targets = messages.split_off(messages.len().saturating_sub(Lookup::MAX_TARGETS));
        let list = caller.ask(MessageSources { targets }).await?;
        found.extend(list.messages);
        messages.extend(list.rest);
    }
    Ok(found)
}

/// Completes a message in which something was pressed. A later part gets the `ts` and the blocks of the whole.
pub(super) fn add_pressed(message: &mut Value, source: &str) {
    Source::parse(source).add_to_pressed(message);
}

/// The `ts` that stands for a pressed message. A later part would be gone after the first update that is shorter.
pub(super) fn first_ts(link: &str, source: Option<&str>) -> Option<String> {
    let mut message = json!({ "ts": Timestamp::text_of_link(link) });
    add_pressed(&mut message, source.unwrap_or_default());
    message["ts"].as_str().map(str::to_owned)
}
