//! `chat.postMessage`, `chat.update`, `chat.delete` and `chat.getPermalink`.

use papo_client::{Failure, Reason, Refusal};
use papo_markup::OMISSION;
use papo_slack::{LongMessage, PayloadError};
use papo_wire::names;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::names::Place;
use super::parts::{ATTEMPTS, Purpose, StoredParts, Writer, index_of, is};
use super::{shapes, sources, uploads};
use crate::admission::body;
use crate::routes::api::files::WholeText;
use crate::routes::refused::Refused;

pub(super) async fn post(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    send(call, &place, &[]).await
}

/// The keys that say where the call's message goes.
pub(super) async fn destination(
    call: &Call<'_>,
    place: &Place,
    writer: &mut Writer<'_>,
) -> Result<Value, Refused> {
    let mut keys = match place.conversation() {
        Conversation::Channel(name) => json!({ "channel": name }),
        Conversation::Person(name) => json!({ "dst": name }),
    };
    keys["also_to_channel"] = call.arguments.is_set("reply_broadcast").into();
    if let Some(ts) = call.arguments.get("thread_ts") {
        if let Some(root) = find(call, place.conversation(), ts).await? {
            keys["reply_to"] = root["index"].clone();
        } else {
            writer.warn("thread_not_found");
            writer.attempt += 1;
        }
    }
    Ok(keys)
}

/// Sends the call's message with these files, or else with those that it links. A message is worth more than its place in a thread
/// or a linked file, so it goes without what the chat refuses, and the answer warns of that.
pub(super) async fn send(call: &Call<'_>, place: &Place, files: &[String]) -> Result<Value, Error> {
    let mut writer = Writer::new(call, Purpose::Post).await?;
    let mut keys = destination(call, place, &mut writer).await?;
    let mut attached: Vec<String> = files.to_vec();
    if files.is_empty() {
        attached.extend(uploads::linked(call).await?.iter().map(ToString::to_string));
    }
    let whole_text = store_whole_text(call).await?;
    keys["files"] = attached.into();
    let sent = loop {
        let refused = match writer.post(keys.clone(), 0, None).await {
            Ok(sent) => break sent,
            Err(refused) => refused,
        };
        let lesser = match refused.failure.reason {
            Reason::Refused(Refusal::NoSuchMessage) => Some(("reply_to", Value::Null, "thread_not_found")),
            Reason::Refused(Refusal::NoSuchFile) if files.is_empty() => {
                Some(("files", json!([]), "files_not_attached"))
            }
            Reason::UpgradeUnfinished => Some(("also_to_channel", Value::Null, "reply_not_broadcast")),
            _ => None,
        };
        let Some((key, value, warning)) = lesser.filter(|(key, value, _)| keys[*key] != *value) else {
            whole_text.iter().for_each(|upload| upload.give_up(&refused));
            return Err(refused.into());
        };
        keys[key] = value;
        writer.warn(warning);
        writer.attempt += 1;
    };
    keys["files"].take();
    writer.first = Some((index_of(&sent), ts_of(&sent)));
    writer.whole_text = whole_text.map(|upload| upload.file);
    if let Err(error) = writer.post_from(&keys, 1, index_of(&sent)).await.map_err(Error::from) {
        // Other words would say that nothing was stored.
        return Err(if error.may_pass() { error.named("fatal_error") } else { error });
    }
    let mut answer = describe(call, place, &ts_of(&sent));
    if !keys["reply_to"].is_null() {
        answer["message"]["thread_ts"] = call.arguments.get("thread_ts").into();
    }
    Ok(writer.with_warnings(answer))
}

/// Uploads all that was sent, if the message lacks its end.
async fn store_whole_text(call: &Call<'_>) -> Result<Option<WholeText>, Error> {
    let Some(text) = &call.arguments.whole_text else { return Ok(None) };
    match WholeText::store(&call.web, &call.token, call.request_id("upload", 0)?.as_deref(), text).await {
        Ok(upload) => Ok(Some(upload)),
        Err(refused) if matches!(refused.failure.reason, Reason::Refused(_)) => Err(too_long()),
        Err(refused) => Err(refused.into()),
    }
}

/// Refuses a message that lacks its end, where no file can hold that.
pub(super) fn require_whole(call: &Call<'_>) -> Result<(), Error> {
    if call.arguments.whole_text.is_some() { Err(too_long()) } else { Ok(()) }
}

/// What remains of a message if the call leaves it out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kept {
    Nothing,
    Metadata,
    Everything,
}

pub(super) async fn update(call: &Call<'_>) -> Result<Value, Error> {
    let kept = if call.has_slack_ids { Kept::Everything } else { Kept::Nothing };
    update_at(call, &call.place().await?, call.arguments.require("ts")?, kept).await
}

pub(super) async fn update_at(call: &Call<'_>, place: &Place, ts: &str, kept: Kept) -> Result<Value, Error> {
    if kept != Kept::Everything || call.arguments.content.is_none() {
        call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    }
    require_whole(call)?;
    let target = target(call, place, ts).await?;
    let mut stored = StoredParts::read(call, index_of(&target)).await?;
    let completed = complete(call, &stored, kept).await?;
    let call = completed.as_ref().unwrap_or(call);
    let message = call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    let mut writer = Writer::new(call, Purpose::Update).await?;
    // Apps post the rest themselves when Slack refuses an update.
    if message.is_cut || message.parts.len() > 1 && !writer.has_layouts {
        return Err(too_long());
    }
    // An edit would leave the file with the replaced text.
    if let [_, .., last] = &stored.parts[..]
        && !last.message.files.is_empty()
    {
        stored
            .delete_from(call, stored.parts.len() - 1)
            .await
            .map_err(Error::naming(Refusal::Denied, "cant_update_message"))?;
        stored.parts.pop();
    }
    while let Err(refused) = writer.rewrite(&stored).await {
        writer.attempt += 1;
        let is_overtaken = is(&refused, Refusal::TextChanged) || is(&refused, Refusal::NoSuchMessage);
        if !is_overtaken || writer.attempt == ATTEMPTS {
            return Err(Error::naming(Refusal::Denied, "cant_update_message")(refused));
        }
        stored = StoredParts::read(call, index_of(&target)).await?;
    }
    let mut answer = describe(call, place, &Timestamp::text_of_link(&stored.first().message.link));
    if answer["message"]["text"] == OMISSION {
        answer["message"]["text"] = stored.text().into();
    }
    answer["text"] = answer["message"]["text"].clone();
    Ok(writer.with_warnings(answer))
}

pub(super) fn too_long() -> Error {
    Error::new(
        "msg_too_long",
        "The text may have 128 KiB, or 8 KiB while an upgrade is unfinished.",
        "O texto pode ter 128 KiB, ou 8 KiB enquanto uma atualização não termina.",
    )
}

/// Returns the call with what it keeps of the stored message, unless that is nothing.
async fn complete<'a>(call: &Call<'a>, stored: &StoredParts, kept: Kept) -> Result<Option<Call<'a>>, Error> {
    let Some(content) = call.arguments.content.clone() else { return Ok(None) };
    let source = match kept {
        Kept::Nothing => return Ok(None),
        Kept::Metadata => stored.source().only_metadata(),
        Kept::Everything => stored.source(),
    };
    // Where no source was stored, the text includes the old attachments.
    let first = &stored.first().message;
    let is_own_text = first.bot && first.color.is_none() && sources::are_stored(call).await?;
    let shown = (kept == Kept::Everything && is_own_text).then(|| stored.text());
    let completed = body::parse_in_turn(&call.web.memory, move || {
        let mut arguments = serde_json::from_slice(&content).ok()?;
        source.complete(&mut arguments, shown.as_deref()).then(|| Value::Object(arguments).to_string())
    });
    match completed.await? {
        Some(json) => Ok(Some(call.with_arguments(json.into()).await?)),
        None => Ok(None),
    }
}

pub(super) async fn delete(call: &Call<'_>) -> Result<Value, Error> {
    delete_at(call, &call.place().await?, call.arguments.require("ts")?).await
}

pub(super) async fn delete_at(call: &Call<'_>, place: &Place, ts: &str) -> Result<Value, Error> {
    let target = target(call, place, ts).await?;
    let stored = StoredParts::read(call, index_of(&target)).await?;
    stored.delete_from(call, 0).await.map_err(Error::naming(Refusal::Denied, "cant_delete_message"))?;
    Ok(json!({ "channel": place.id(), "ts": ts_of(&target) }))
}

pub(super) async fn permalink(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let target = target(call, &place, call.arguments.require("message_ts")?).await?;
    let link = target["link"].as_str().unwrap_or_default();
    Ok(json!({ "channel": place.id(), "permalink": call.address(&format!("#/m/{link}")) }))
}

/// The answer to a call whose message has this `ts`.
pub(super) fn describe(call: &Call<'_>, place: &Place, ts: &str) -> Value {
    let message = call.arguments.message.as_ref();
    let text = message.map(LongMessage::text).unwrap_or_default();
    let mut answer =
        json!({ "channel": place.id(), "ts": ts, "message": { "type": "message", "ts": ts, "text": text } });
    if place.names.has_slack_ids {
        shapes::add_author(&mut answer["message"], place.names.own(), true, &place.names);
        if let Some(message) = message {
            message.source.add_to(&mut answer["message"]);
        }
    }
    answer
}

/// It is empty if the chat has confirmed a message, but could not tell its link. Tools then post again instead of replying or updating.
fn ts_of(message: &Value) -> String {
    Timestamp::of(message).map(|ts| ts.to_string()).unwrap_or_default()
}

pub(super) async fn target(call: &Call<'_>, place: &Place, ts: &str) -> Result<Value, Error> {
    let found = find(call, place.conversation(), ts).await?;
    Ok(found.ok_or_else(|| Failure::new(None, Refusal::NoSuchMessage.into()))?)
}

pub(super) async fn find(
    call: &Call<'_>,
    conversation: Conversation<'_>,
    ts: &str,
) -> Result<Option<Value>, Refused> {
    let Some(ts) = Timestamp::parse(ts) else { return Ok(None) };
    if let Some(found) = look_up(call, conversation, ts).await? {
        return Ok(Some(found));
    }
    // The servidor may have been behind, or the channel may have been renamed.
    call.log_in().await?;
    let Conversation::Channel(name) = conversation else { return look_up(call, conversation, ts).await };
    let about = call.ask("about", json!({ "channel": name })).await?;
    look_up(call, Conversation::Channel(about["channel"].as_str().unwrap_or(name)), ts).await
}

/// Finds nothing if two messages share the time, rather than change the wrong one.
async fn look_up(
    call: &Call<'_>,
    conversation: Conversation<'_>,
    ts: Timestamp,
) -> Result<Option<Value>, Refused> {
    let (key, name) = match conversation {
        Conversation::Channel(name) => ("channel", names::key(name)),
        Conversation::Person(name) => ("with", names::key(name)),
    };
    let reply = call.ask("lookup", json!({ "links": [ts.link()] })).await?;
    let mut found = reply["messages"].as_array().into_iter().flatten().filter(|message| {
        Timestamp::of(message) == Some(ts) && message[key].as_str().is_some_and(|it| names::key(it) == name)
    });
    Ok(found.next().filter(|_| found.next().is_none()).cloned())
}
