//! `assistant.threads.*`: the status, the suggested prompts and the title of a thread.

use papo_client::operation::SetThreadTitle;
use papo_client::query::ShowStatus;
use papo_client::{Failure, Refusal};
use papo_slack::one_line;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Conversation;
use super::messages;
use super::names::Place;

pub(super) async fn set_status(call: &Call<'_>) -> Result<Value, Error> {
    let place = Place::find(call, call.arguments.require("channel_id")?).await?;
    let mut keys = place.keys();
    keys["thread"] = root(call, &place).await?;
    keys["text"] = one_line(call.arguments.get("status").unwrap_or_default(), ShowStatus::TEXT_CHARS).into();
    call.ask("show_status", keys).await?;
    Ok(json!({}))
}

pub(super) async fn set_prompts(call: &Call<'_>) -> Result<Value, Error> {
    let place = private_place(call).await?;
    let mut keys = place.keys();
    if call.arguments.get("thread_ts").is_some() {
        keys["thread"] = root(call, &place).await?;
    }
    keys["title"] = call.arguments.get("title").into();
    keys["prompts"] = json!(call.arguments.prompts.as_ref().ok_or_else(|| Error::bad_argument("prompts"))?);
    call.ask("show_prompts", keys).await?;
    Ok(json!({}))
}

pub(super) async fn set_title(call: &Call<'_>) -> Result<Value, Error> {
    let place = private_place(call).await?;
    // Many apps pass the person's whole question.
    let title = call.arguments.get("title").map(|title| one_line(title, SetThreadTitle::TITLE_CHARS));
    let target = root(call, &place).await?;
    call.write("thread_title", json!({ "target": target, "title": title }), 0).await?;
    Ok(json!({}))
}

async fn private_place(call: &Call<'_>) -> Result<Place, Error> {
    let place = Place::find(call, call.arguments.require("channel_id")?).await?;
    if matches!(place.conversation(), Conversation::Channel(_)) {
        return Err(Error::new(
            "method_not_supported_for_channel_type",
            "Titles and prompts exist only in a private conversation with the bot.",
            "Títulos e sugestões só existem em uma conversa privada com o bot.",
        ));
    }
    Ok(place)
}

/// The index of the first message of the thread in `thread_ts`.
async fn root(call: &Call<'_>, place: &Place) -> Result<Value, Error> {
    let missing =
        || Error::from(Failure::new(None, Refusal::NoSuchMessage.into())).named("invalid_thread_ts");
    let named = messages::find(call, place.conversation(), call.arguments.require("thread_ts")?).await?;
    let named = named.ok_or_else(missing)?;
    Ok(named.get("reply_to").unwrap_or(&named["index"]).clone())
}
