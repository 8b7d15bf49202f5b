//! `assistant.threads.*` and their successors `agents.sessions.*`: the status, the suggested prompts and the title of a thread.

use papo_client::operation::SetThreadTitle;
use papo_client::query::{ShowPrompts, ShowStatus};
use papo_client::{Failure, Refusal};
use papo_protocol::log::Index;
use papo_slack::one_line;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Conversation;
use super::messages;
use super::names::Place;

pub(super) async fn set_status(call: &Call<'_>) -> Result<Value, Error> {
    show_status(call, call.arguments.get("status").unwrap_or_default()).await
}

/// The status of a session has no words of its own.
pub(super) async fn set_session_status(call: &Call<'_>) -> Result<Value, Error> {
    match call.arguments.require("status")? {
        "processing" => show_status(call, "…").await,
        "active" | "suspended" | "closed" => show_status(call, "").await,
        _ => Err(Error::bad_argument("status")),
    }
}

async fn show_status(call: &Call<'_>, text: &str) -> Result<Value, Error> {
    let place = place(call).await?;
    let thread = root(call, &place).await?;
    let text = one_line(text, ShowStatus::TEXT_CHARS);
    call.ask(ShowStatus { channel: place.channel(), with: place.person(), thread, text }).await?;
    Ok(json!({}))
}

pub(super) async fn set_prompts(call: &Call<'_>) -> Result<Value, Error> {
    let place = place(call).await?;
    if matches!(place.conversation(), Conversation::Channel(_)) {
        return Ok(left_out("prompts_left_out"));
    }
    let thread =
        if call.arguments.get("thread_ts").is_some() { Some(root(call, &place).await?) } else { None };
    let title = call.arguments.get("title").map(str::to_owned);
    let prompts = call.arguments.prompts.clone().ok_or_else(|| Error::bad_argument("prompts"))?;
    call.ask(ShowPrompts { with: place.person(), thread, title, prompts }).await?;
    Ok(json!({}))
}

pub(super) async fn set_title(call: &Call<'_>) -> Result<Value, Error> {
    let place = place(call).await?;
    if matches!(place.conversation(), Conversation::Channel(_)) {
        return Ok(left_out("title_left_out"));
    }
    // Many apps pass the person's whole question.
    let title = call.arguments.get("title").map(|title| one_line(title, SetThreadTitle::TITLE_CHARS));
    let target = root(call, &place).await?;
    call.write(SetThreadTitle::new(target, title.map(Into::into)).into(), 0).await?;
    Ok(json!({}))
}

async fn place(call: &Call<'_>) -> Result<Place, Error> {
    Place::find(call, call.arguments.require("channel_id")?).await
}

/// Threads in channels have neither titles nor prompts. An error would keep the app from answering there.
fn left_out(warning: &str) -> Value {
    json!({ "warning": warning, "response_metadata": { "warnings": [warning] } })
}

/// The index of the first message of the thread in `thread_ts`.
async fn root(call: &Call<'_>, place: &Place) -> Result<Index, Error> {
    let missing =
        || Error::from(Failure::new(None, Refusal::NoSuchMessage.into())).named("invalid_thread_ts");
    let named = messages::find(call, place.conversation(), call.arguments.require("thread_ts")?).await?;
    let named = named.ok_or_else(missing)?;
    Ok(named.reply_to.unwrap_or(named.index))
}
