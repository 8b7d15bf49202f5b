//! `chat.postMessage`, `chat.update`, `chat.delete` and `chat.getPermalink`.

use papo_client::query::{Lookup, PresentMessage};
use papo_client::{Failure, Reason, Refusal};
use papo_protocol::FileId;
use papo_protocol::log::Index;
use papo_protocol::wire::names;
use papo_slack::{LongMessage, PayloadError};
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::names::Place;
use super::parts::{ATTEMPTS, Destination, Purpose, StoredParts, Writer, is};
use super::shapes::Surroundings;
use super::{reading, shapes, uploads};
use crate::admission::body;
use crate::routes::api::files::WholeText;
use crate::routes::refused::Refused;

pub(super) async fn post(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    send(call, &place, &[]).await
}

/// Where the call's message goes.
pub(super) async fn destination(
    call: &Call<'_>,
    place: &Place,
    writer: &mut Writer<'_>,
) -> Result<Destination, Refused> {
    let mut to = Destination {
        channel: place.channel(),
        dst: place.person(),
        also_to_channel: call.arguments.is_set("reply_broadcast"),
        ..Destination::default()
    };
    if let Some(ts) = call.arguments.get("thread_ts") {
        if let Some(root) = find(call, place.conversation(), ts).await? {
            to.reply_to = Some(root.index);
        } else {
            writer.warn("thread_not_found");
            writer.attempt += 1;
        }
    }
    Ok(to)
}

/// Sends the call's message with these files, or else with those that it links. A message is worth more than its place in a thread
/// or a linked file, so it goes without what the chat refuses, and the answer warns of that.
pub(super) async fn send(call: &Call<'_>, place: &Place, files: &[FileId]) -> Result<Value, Error> {
    let mut writer = Writer::new(call, Purpose::Post);
    let mut to = destination(call, place, &mut writer).await?;
    to.files = if files.is_empty() { uploads::linked(call).await? } else { files.to_vec() };
    let whole_text = store_whole_text(call).await?;
    let sent = loop {
        let refused = match writer.post(&to, 0, None).await {
            Ok(sent) => break sent,
            Err(refused) => refused,
        };
        if is(&refused, Refusal::NoSuchMessage) && to.reply_to.is_some() {
            to.reply_to = None;
            writer.warn("thread_not_found");
        } else if is(&refused, Refusal::NoSuchFile) && files.is_empty() && !to.files.is_empty() {
            to.files.clear();
            writer.warn("files_not_attached");
        } else {
            whole_text.iter().for_each(|upload| upload.give_up(&refused));
            return Err(refused.into());
        }
        writer.attempt += 1;
    };
    to.files.clear();
    // It is empty if the chat has confirmed a message, but could not tell its link. Tools then post again instead of replying or updating.
    let ts = sent.done.link.as_deref().map(Timestamp::text_of_link).unwrap_or_default();
    writer.first = Some((sent.index, ts.clone()));
    writer.whole_text = whole_text.map(|upload| upload.file);
    if let Err(error) = writer.post_from(&to, 1, sent.index).await.map_err(Error::from) {
        // Other words would say that nothing was stored.
        return Err(if error.may_pass() { error.named("fatal_error") } else { error });
    }
    let answer = describe(call, place, sent.index, &ts).await;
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
    let mut stored = StoredParts::read(call, target.index).await?;
    let completed = complete(call, &stored, kept).await?;
    let call = completed.as_ref().unwrap_or(call);
    let message = call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    let mut writer = Writer::new(call, Purpose::Update);
    // Apps post the rest themselves when Slack refuses an update.
    if message.is_cut {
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
        stored = StoredParts::read(call, target.index).await?;
    }
    let first = &stored.first().message;
    let mut answer = describe(call, place, first.index, &Timestamp::text_of_link(&first.link)).await;
    answer["text"] = answer["message"]["text"].clone();
    Ok(writer.with_warnings(answer))
}

pub(super) fn too_long() -> Error {
    Error::new("msg_too_long", "The text may have 128 KiB.", "O texto pode ter 128 KiB.")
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
    let is_own_text = first.bot && first.color.is_none();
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
    let stored = StoredParts::read(call, target.index).await?;
    stored.delete_from(call, 0).await.map_err(Error::naming(Refusal::Denied, "cant_delete_message"))?;
    Ok(json!({ "channel": place.id(), "ts": Timestamp::text_of_link(&target.link) }))
}

pub(super) async fn permalink(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let target = target(call, &place, call.arguments.require("message_ts")?).await?;
    Ok(json!({ "channel": place.id(), "permalink": reading::permalink(call, &target) }))
}

/// The answer to a call that has written this message. A failed read must not make its sender repeat it.
pub(super) async fn describe(call: &Call<'_>, place: &Place, index: Index, ts: &str) -> Value {
    let shown =
        Box::pin(reading::show_written(call, place, index)).await.ok().flatten().unwrap_or_else(|| {
            let written = call.arguments.message.as_ref();
            let message = PresentMessage {
                user: place.names.own().to_owned(),
                bot: true,
                message: Some(written.map(LongMessage::text).unwrap_or_default()),
                link: Timestamp::parse(ts)
                    .filter(|_| !ts.is_empty())
                    .map(Timestamp::link)
                    .unwrap_or_default(),
                ..PresentMessage::default()
            };
            let around =
                Surroundings { source: written.map(|written| &written.source), ..Surroundings::default() };
            shapes::message(&message, around, &place.names, &call.root)
        });
    json!({ "channel": place.id(), "ts": ts, "message": shown })
}

pub(super) async fn target(call: &Call<'_>, place: &Place, ts: &str) -> Result<PresentMessage, Error> {
    let found = find(call, place.conversation(), ts).await?;
    Ok(found.ok_or_else(|| Failure::new(None, Refusal::NoSuchMessage.into()))?)
}

pub(super) async fn find(
    call: &Call<'_>,
    conversation: Conversation<'_>,
    ts: &str,
) -> Result<Option<PresentMessage>, Refused> {
    let Some(ts) = Timestamp::parse(ts) else { return Ok(None) };
    if let Some(found) = look_up(call, conversation, ts).await? {
        return Ok(Some(found));
    }
    // The servidor may have been behind, or the channel may have been renamed.
    call.log_in().await?;
    let Conversation::Channel(name) = conversation else { return look_up(call, conversation, ts).await };
    let about = call.about(name).await?;
    look_up(call, Conversation::Channel(&about.channel), ts).await
}

/// Finds nothing if two messages share the time, rather than change the wrong one.
async fn look_up(
    call: &Call<'_>,
    conversation: Conversation<'_>,
    ts: Timestamp,
) -> Result<Option<PresentMessage>, Refused> {
    let reply = call.ask(Lookup { links: vec![ts.link()], ..Lookup::default() }).await?;
    let mut found = reply.messages.into_iter().filter(|found| {
        let (wanted, actual) = match conversation {
            Conversation::Channel(name) => (name, &found.channel),
            Conversation::Person(name) => (name, &found.with),
        };
        Timestamp::of_link(&found.message.link) == Some(ts)
            && actual.as_deref().is_some_and(|actual| names::key(actual) == names::key(wanted))
    });
    Ok(found.next().filter(|_| found.next().is_none()).map(|found| found.message))
}
