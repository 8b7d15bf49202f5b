//! Answers to commands and presses: in an acknowledgement, at a `response_url`, or by `chat.postEphemeral`.

use std::time::{Duration, SystemTime};

use axum::body::Bytes;
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode};
use papo_client::Refusal;
use papo_core::chat::ANSWER_TIME;
use papo_core::log::Index;
use papo_slack::PayloadError;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::call::{Call, Caller, media_type};
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::names::{Names, Place, find_person};
use super::{messages, ticket_in};
use crate::admission::visit::Visitor;
use crate::feed::BotItem;
use crate::routes::Web;
use crate::routes::refused::Refused;

/// The name of the path of every `response_url`.
pub(super) const METHOD: &str = "interactions.respond";

/// For how long an acknowledgement is repeated during an outage. Until it is logged, the command could be delivered again.
const PATIENCE: Duration = Duration::from_mins(2);
const AGAIN: Duration = Duration::from_millis(200);

/// The right to answer one command or press.
#[derive(Serialize, Deserialize)]
pub(in crate::routes) struct ResponseTicket {
    token: String,
    has_slack_ids: bool,
    interaction: Index,
    /// The lasting id of its conversation, if the bot may read that.
    conversation: Option<String>,
    thread_ts: Option<String>,
    /// The stored message whose control was pressed.
    ts: Option<String>,
    /// The id of the ephemeral message that `replace_original` means.
    original: u64,
}

impl ResponseTicket {
    pub(in crate::routes) fn new(token: &str, has_slack_ids: bool, item: &BotItem) -> Self {
        let event = &item.event;
        let names = Names { has_slack_ids: true, known: (*item.ids).clone() };
        Self {
            token: token.to_owned(),
            has_slack_ids,
            interaction: event.index,
            conversation: Conversation::of(event).map(|conversation| names.conversation(conversation)),
            thread_ts: event.thread.as_ref().map(|root| Timestamp::text_of_link(&root.link)),
            ts: event.about.as_ref().map(|message| Timestamp::text_of_link(&message.link)),
            original: event.ephemeral.unwrap_or_else(|| Timestamp::of_time(&event.timestamp).micros()),
        }
    }

    /// The `response_url`. `root` is the address of the page.
    pub(in crate::routes) fn address(&self, web: &Web, root: &str) -> String {
        let sealed = web.transfers.ticket_key.seal_for(METHOD, self, SystemTime::now() + ANSWER_TIME);
        format!("{root}api/{METHOD}?ticket={sealed}")
    }

    /// Handles the acknowledgement of an envelope. That of a command may hold the answer.
    pub(super) async fn acknowledged(self, caller: Caller, answer: Option<Bytes>) {
        let result = async {
            let deadline = Instant::now() + PATIENCE;
            while let Err(error) = self.acknowledge(&caller).await.map_err(Error::from) {
                if !error.may_pass() || deadline < Instant::now() {
                    return Err(error);
                }
                sleep(AGAIN).await;
            }
            let Some(body) = answer else { return Ok(()) };
            let headers = HeaderMap::new();
            let call = Call::parse(caller, &headers, "", body, "application/json").await?;
            // A bare `response_type` only asks Slack to show the command.
            if call.arguments.message.is_none() {
                return Ok(());
            }
            self.respond(call, self.original).await
        };
        if let Err(error) = result.await {
            tracing::info!(
                interaction = self.interaction,
                error = error.code(),
                "the answer of a bot was not taken"
            );
        }
    }

    /// All answers to one interaction share a request id, so only the first is logged.
    async fn acknowledge(&self, caller: &Caller) -> Result<Value, Refused> {
        let request_id = format!("acknowledge-{}-{}", self.interaction, self.original);
        caller.ask("acknowledge", json!({ "interaction": self.interaction, "request_id": request_id })).await
    }

    /// A new ephemeral message gets the id `new_id`.
    async fn respond(&self, mut call: Call<'_>, new_id: u64) -> Result<(), Error> {
        // The ticket names the conversation by its id, whatever the token's form is.
        call.caller.has_slack_ids = true;
        if let Some(thread_ts) = &self.thread_ts {
            call.arguments.add("thread_ts", thread_ts);
        }
        let replaces = call.arguments.is_set("replace_original");
        let deletes = call.arguments.is_set("delete_original");
        let stored = self.conversation.as_deref().zip(self.ts.as_deref()).filter(|_| replaces || deletes);
        let is_public = call.arguments.get("response_type") == Some("in_channel");
        if let Some((conversation, ts)) = stored {
            let place = Place::find(&call, conversation).await?;
            if !deletes {
                return messages::update_at(&call, &place, ts).await.map(drop);
            }
            messages::delete_at(&call, &place, ts).await?;
        } else if deletes || replaces && is_public {
            call.ask("show_ephemeral", json!({ "interaction": self.interaction, "id": self.original }))
                .await?;
        }
        if call.arguments.message.is_none() {
            return if deletes { Ok(()) } else { Err(PayloadError::NoText.into()) };
        }
        if is_public && self.post(&call).await? {
            return Ok(());
        }
        let id = if replaces { self.original } else { new_id };
        Ok(show(&call, json!({ "interaction": self.interaction, "id": id })).await?)
    }

    /// Returns false if the bot may not post there. The person who asked should get the answer all the same.
    async fn post(&self, call: &Call<'_>) -> Result<bool, Error> {
        let Some(conversation) = &self.conversation else { return Ok(false) };
        let posted = async { messages::send(call, &Place::find(call, conversation).await?, &[]).await };
        match posted.await {
            Err(error) if error.may_pass() => Err(error),
            result => Ok(result.is_ok()),
        }
    }
}

/// Serves a `response_url`. Its clients look only at the status.
pub(super) async fn serve(web: &Web, visitor: Visitor, head: &Parts, body: Bytes) -> Result<Value, Error> {
    let ticket: ResponseTicket = ticket_in(web, head, METHOD).ok_or_else(|| {
        let english = "This response_url is wrong, or older than half an hour.";
        let portuguese = "Este response_url está errado, ou tem mais de meia hora.";
        Error::new("expired_url", english, portuguese).with_status(StatusCode::NOT_FOUND)
    })?;
    let answered = async {
        web.limits.admit_call(visitor.home, &ticket.token)?;
        let caller = Caller::new(web, head, ticket.token.clone(), ticket.has_slack_ids);
        ticket
            .acknowledge(&caller)
            .await
            .map_err(Error::naming(Refusal::NoSuchInteraction, "expired_url"))?;
        let call = Call::parse(caller, &head.headers, "", body, media_type(&head.headers)).await?;
        ticket.respond(call, Timestamp::now().micros()).await
    };
    answered.await.map(|()| json!({})).map_err(|error| error.with_status(StatusCode::BAD_REQUEST))
}

pub(super) async fn post_ephemeral(call: &Call<'_>) -> Result<Value, Error> {
    call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    let place = call.place().await?;
    let (person, _) = find_person(call, call.arguments.require("user")?).await?;
    let ts = Timestamp::now();
    let mut keys = json!({ "to": person.user, "id": ts.micros(), "channel": place.keys()["channel"] });
    if let Some(thread_ts) = call.arguments.get("thread_ts")
        && let Some(message) = messages::find(call, place.conversation(), thread_ts).await?
    {
        keys["thread"] = message.get("reply_to").unwrap_or(&message["index"]).clone();
    }
    show(call, keys).await.map_err(Error::naming(Refusal::NoSuchRecipient, "user_not_in_channel"))?;
    Ok(json!({ "message_ts": ts.to_string() }))
}

/// Shows the call's message where `keys` say.
async fn show(call: &Call<'_>, mut keys: Value) -> Result<(), Refused> {
    if let Some(interactive) = &call.arguments.interactive {
        keys["message"] = interactive.caption.as_str().into();
        keys["controls"] = json!(interactive.controls).to_string().into();
    } else {
        keys["message"] = call.arguments.message.as_ref().map(|message| message.text.as_str()).into();
    }
    call.ask("show_ephemeral", keys).await.map(drop)
}

/// Refuses a modal. The bot has acknowledged the command by then, so nothing else would tell the person why no form opens.
pub(super) async fn refuse_modal(call: &Call<'_>) -> Error {
    let interaction =
        call.arguments.get("trigger_id").and_then(|id| id.split('.').next()?.parse::<Index>().ok());
    if interaction.is_some() {
        let message = "Este bot quis abrir um formulário, mas o Papo não tem formulários.\n\
                       This bot wanted to open a form, but Papo has no forms.";
        let _unseen =
            call.ask("show_ephemeral", json!({ "interaction": interaction, "message": message })).await;
    }
    Error::new(
        if call.has_slack_ids { "modals_not_supported" } else { "unknown_method" },
        "Papo has no modals and no App Home. Use a command's text, buttons or a static menu instead.",
        "O Papo não tem modais nem App Home. Use o texto de um comando, botões ou um menu estático.",
    )
}
