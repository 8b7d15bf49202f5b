//! `chat.startStream`, `chat.appendStream` and `chat.stopStream`.
//!
//! Each call adds a line to the stream's [journal](papo_slack::journal), which the coordinator keeps in order. Once a second, one of the
//! gateways that have a copy of it rewrites the message.
//!
//! A bot must not update the message before it has stopped the stream, because the next rewrite would replace that.

mod journal;

use std::sync::Arc;
use std::time::Duration;

use papo_client::query::SyncStream;
use papo_protocol::wire::limits::REQUEST_BYTES;
use serde_json::{Value, json};
use tokio::time::sleep;

use self::journal::Journal;
pub(in crate::routes) use self::journal::Journals;
use super::call::Call;
use super::error::Error;
use super::messages;
use super::parts::{Purpose, Writer};
use crate::admission::body;
use crate::random::random;

/// The most bytes of a journal in one request.
const PIECE_BYTES: usize = REQUEST_BYTES - 4096;
/// The least time that an append takes. A bot that sends one after the other then stays below every rate limit.
const APPEND_TIME: Duration = Duration::from_millis(4);
/// The id of the last line. It is always the same, so a repeated stop adds nothing.
const LAST_LINE: u64 = 0;

pub(super) async fn start(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let line = line_of(call, line_id(call)?).await?;
    // This refuses people before anything is posted.
    call.ask(SyncStream::default()).await?;
    let channel = call.arguments.require("channel")?;
    let arguments = journal::arguments(call, line.clone(), call.arguments.get("thread_ts")).await?;
    let answer = messages::send(&call.with_arguments(arguments).await?, &place, &[]).await?;
    let ts = answer["ts"].as_str().unwrap_or_default();
    let target = messages::target(call, &place, ts).await?.index;
    Journal::begin(call, channel, ts, target, line).await?;
    Ok(answer)
}

pub(super) async fn append(call: &Call<'_>) -> Result<Value, Error> {
    let pause = sleep(APPEND_TIME);
    call.arguments.content.as_ref().ok_or_else(|| Error::bad_argument("markdown_text"))?;
    let line = line_of(call, line_id(call)?).await?;
    journal_of(call).await?.append(line).await?;
    pause.await;
    Ok(json!({ "channel": call.arguments.get("channel"), "ts": call.arguments.get("ts") }))
}

pub(super) async fn stop(call: &Call<'_>) -> Result<Value, Error> {
    let line = line_of(call, LAST_LINE).await?;
    let journal = journal_of(call).await?;
    journal.append(line).await?;
    let answer = journal.finish(&call.place().await?).await?;
    Ok(Writer::new(call, Purpose::Stream).with_warnings(answer))
}

async fn journal_of(call: &Call<'_>) -> Result<Arc<Journal>, Error> {
    let channel = call.arguments.require("channel")?;
    let ts = call.arguments.require("ts")?;
    if let Some(journal) = call.web.journals.find(&call.token, ts) {
        return Ok(journal);
    }
    let target = messages::target(call, &call.place().await?, ts).await?.index;
    Journal::join(call, channel, ts, target).await
}

/// Calls with the same `Idempotency-Key` get the same id.
fn line_id(call: &Call<'_>) -> Result<u64, Error> {
    let of_key =
        call.request_id("sync_stream", 0)?.and_then(|hash| u64::from_str_radix(hash.get(..16)?, 16).ok());
    Ok(of_key.unwrap_or_else(|| u64::from_le_bytes(random())))
}

async fn line_of(call: &Call<'_>, id: u64) -> Result<String, Error> {
    messages::require_whole(call)?;
    let content = call.arguments.content.clone().unwrap_or_else(|| "{}".into());
    let read = move || papo_slack::journal::line(id, &serde_json::from_slice(&content).ok()?);
    let line = body::parse_in_turn(&call.web.memory, read).await?;
    let line = line.ok_or_else(|| Error::bad_argument("chunks").named("invalid_chunks"))?;
    if line.len() > PIECE_BYTES { Err(too_long()) } else { Ok(line) }
}

fn too_long() -> Error {
    Error::new(
        "msg_too_long",
        "One request may add 60 KiB to a stream, and its whole text may have 128 KiB.",
        "Uma requisição pode acrescentar 60 KiB a uma transmissão, e o texto todo pode ter 128 KiB.",
    )
}
