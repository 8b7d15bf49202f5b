//! The record of one message.

use std::panic::AssertUnwindSafe;

use papo_protocol::clock::WallTime;
use papo_service::contain_panic;
use papo_slack::emoji;
use serde_json::{Value, json};

use super::lists::{Directory, seconds, user_id};
use super::{file_id, file_path};
use crate::model::{File, Message};

/// Slack's own words. Its subtype `tombstone` would make Mattermost drop the replies.
const DELETED: &str = "This message was deleted.";

pub(super) fn ts(time: WallTime) -> String {
    format!("{}.{:06}", seconds(time), time.as_micros() % 1_000_000)
}

/// Everything but its thread and its pin.
pub(super) fn record(message: &Message, directory: &Directory<'_>) -> Value {
    let user = directory.user_id(message.author);
    let text = mrkdwn(message, directory);
    let mut record =
        json!({ "type": "message", "user": user, "ts": ts(message.time), "text": text, "papo": {} });
    if text != message.text {
        record["papo"]["text"] = message.text.as_str().into();
    }
    if message.absence.is_some() {
        record["text"] = DELETED.into();
        record["papo"]["deleted"] = true.into();
    }
    if let Some(color) = &message.color {
        record["papo"]["color"] = color.as_str().into();
    }
    if let Some(edited) = message.edited {
        record["edited"] = json!({ "user": user, "ts": ts(edited) });
    }
    if !message.reactions.is_empty() {
        let reactions = message.reactions.iter().map(|(emoji, people)| {
            json!({ "name": emoji::name(emoji), "count": people.len(), "users": directory.user_ids(people) })
        });
        record["reactions"] = reactions.collect();
    }
    if !message.files.is_empty() {
        record["upload"] = true.into();
        record["files"] = message.files.iter().map(|sent| file(sent, message.time)).collect();
    }
    record
}

/// A text that makes the parser panic goes as it was typed, or no export would get past it.
fn mrkdwn(message: &Message, directory: &Directory<'_>) -> String {
    let text = &message.text;
    let person = |word: &str| directory.contents.mentioned(message, word).map(user_id);
    let channel_id = |word: &str| directory.public_channel(word).map(|place| place.id.clone());
    let listed_name = |word: &str| directory.public_channel(word).map(|place| place.folder.clone());
    let convert = || papo_slack::to_exported_mrkdwn(text, &person, &channel_id, &listed_name);
    contain_panic("markdown", AssertUnwindSafe(convert)).unwrap_or_else(|| papo_slack::encode(text))
}

fn file(file: &File, sent: WallTime) -> Value {
    json!({
        "id": file_id(file),
        "name": file.name,
        "title": file.name,
        "size": file.size,
        "mimetype": file.media_type.as_deref().unwrap_or("application/octet-stream"),
        "created": seconds(sent),
        "timestamp": seconds(sent),
        "url_private": file_path(file),
    })
}
