//! The record of one message.

use std::panic::AssertUnwindSafe;

use papo_markup::write;
use papo_protocol::clock::WallTime;
use papo_service::contain_panic;
use papo_slack::emoji;
use serde_json::{Value, json};

use super::lists::{Directory, seconds};
use super::{file_id, file_path};
use crate::model::{Call, File, Message, Preview};

/// Slack's own words. Its subtype `tombstone` would make Mattermost drop the replies.
const DELETED: &str = "This message was deleted.";

pub(super) fn ts(time: WallTime) -> String {
    format!("{}.{:06}", seconds(time), time.as_micros() % 1_000_000)
}

/// Everything but its thread and its pin.
pub(super) fn record(message: &Message, directory: &Directory<'_>) -> Value {
    let user = directory.user_id(message.author);
    let markdown = match &message.call {
        Some(call) => format!("{}\n\n{}", message.text, outcome(call, directory)),
        None => message.text.clone(),
    };
    let text = mrkdwn(message, &markdown, directory);
    let mut record =
        json!({ "type": "message", "user": user, "ts": ts(message.time), "text": text, "papo": {} });
    if text != markdown {
        record["papo"]["text"] = markdown.into();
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
    let quotes = directory.contents.quoted_by(message).into_iter().map(|original| quote(original, directory));
    let attachments: Vec<_> = message.preview.iter().map(preview).chain(quotes).collect();
    if !attachments.is_empty() {
        record["attachments"] = attachments.into();
    }
    if let Some(title) = &message.thread_title {
        record["assistant_app_thread"] = json!({ "title": title });
    }
    record
}

/// Importers drop Slack's own records of calls, so this becomes part of the text.
fn outcome(call: &Call, directory: &Directory<'_>) -> String {
    let Some(duration) = call.duration() else { return "Ongoing call".to_owned() };
    let missed: Vec<_> =
        call.missed.iter().filter_map(|it| directory.contents.people[it].shown_name()).collect();
    if missed.is_empty() {
        format!("Call ended · {duration}")
    } else {
        format!("Call ended · {duration} · Missed by {}", write::plain(&missed.join(", ")))
    }
}

fn preview(Preview { address, title, description }: &Preview) -> Value {
    let (title, text) =
        (papo_slack::encode(title), papo_slack::encode(description.as_deref().unwrap_or_default()));
    json!({ "from_url": address, "title_link": address, "fallback": title, "title": title, "text": text })
}

fn quote(original: &Message, directory: &Directory<'_>) -> Value {
    let (text, place) =
        (mrkdwn(original, &original.text, directory), &directory.places[original.conversation]);
    json!({
        "is_msg_unfurl": true,
        "author_id": directory.user_id(original.author),
        "author_name": directory.contents.people[&original.author].shown_name().unwrap_or_default(),
        "channel_id": place.id,
        "ts": ts(original.time),
        "fallback": text,
        "text": text,
    })
}

/// A text that makes the parser panic goes as it was typed, or no export would get past it.
fn mrkdwn(message: &Message, text: &str, directory: &Directory<'_>) -> String {
    let person = |word: &str| message.mentions.person(word).map(|person| directory.user_id(person));
    let channel_id = |word: &str| directory.public_channel(word, text).map(|place| place.id.clone());
    let listed_name = |word: &str| directory.public_channel(word, text).map(|place| place.folder.clone());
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
