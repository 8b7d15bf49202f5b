//! Answers to commands and presses: in an acknowledgement, at a `response_url`, or by `chat.postEphemeral`.

use std::time::{Duration, SystemTime};

use axum::body::Bytes;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use papo_client::Refusal;
use papo_client::operation::Acknowledge;
use papo_client::query::{BotEventKind, ShowEphemeral};
use papo_protocol::log::Index;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::{ANSWER_TIME, InteractionKind};
use papo_slack::PayloadError;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::arguments::{Arguments, JSON};
use super::call::{Call, Caller, media_type};
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::messages::{self, Kept};
use super::names::{Names, Place, find_person};
use super::parts::{Purpose, Writer};
use super::{sources, ticket_in};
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
    /// Acknowledging a submission would close its form, so a message at its address must not do that.
    #[serde(default)]
    is_submission: bool,
    /// The id of the person who gets ephemeral answers.
    #[serde(default)]
    person: Option<String>,
    /// In Slack, the answer to a press replaces its message unless it says otherwise. Bots without settings must ask for that.
    #[serde(default)]
    replaces_by_default: bool,
    /// The name of the command, which a public acknowledgement shows. A `response_url` does not, so apps use that for anonymous posts.
    #[serde(skip)]
    command: Option<String>,
}

impl ResponseTicket {
    pub(in crate::routes) fn new(token: &str, has_slack_ids: bool, item: &BotItem) -> Self {
        let event = &item.event;
        let names = Names::new(true, (*item.ids).clone());
        let kind = event.interaction.as_ref().map(|details| details.kind);
        // The message of a shortcut is not the bot's to replace.
        let pressed = event.about.as_ref().filter(|_| kind != Some(InteractionKind::Shortcut));
        let is_press = pressed.is_some() || event.ephemeral.is_some();
        Self {
            token: token.to_owned(),
            has_slack_ids,
            interaction: event.index,
            person: Some(names.user(&event.user)),
            replaces_by_default: has_slack_ids && item.has_settings && is_press,
            command: event.name.clone().filter(|_| event.service == BotEventKind::RunCommand),
            is_submission: kind == Some(InteractionKind::Submit),
            conversation: Conversation::of(event).map(|conversation| names.conversation(conversation)),
            thread_ts: event.thread.as_ref().map(|root| Timestamp::text_of_link(&root.link)),
            ts: pressed.and_then(|message| sources::first_ts(&message.link, event.blocks.as_deref())),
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
            persist(|| self.acknowledge(&caller)).await?;
            let Some(body) = answer else { return Ok(()) };
            let headers = HeaderMap::new();
            let call =
                Call::parse(caller, &headers, "", body, "application/json", |answer| self.readers(answer))
                    .await?;
            if let Some(command) = self.command.as_deref().filter(|_| is_public(&call.arguments)) {
                Box::pin(self.post_command(&call, command)).await?;
            }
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
    async fn acknowledge(&self, caller: &Caller) -> Result<(), Refused> {
        let request_id = format!("acknowledge-{}-{}", self.interaction, self.original);
        caller.submit(Acknowledge::new(self.interaction).into(), Some(request_id)).await.map(drop)
    }

    /// An empty ephemeral answer, which removes the one with this id.
    fn ephemeral(&self, id: u64) -> ShowEphemeral {
        ShowEphemeral { interaction: Some(self.interaction), id: Some(id), ..ShowEphemeral::default() }
    }

    fn replaces(&self, answer: &Arguments) -> bool {
        if answer.get("replace_original").is_some() {
            return answer.is_set("replace_original");
        }
        // An answer that is meant for one person must not take the place of a message that others see.
        let is_private = self.ts.is_some() && answer.get("response_type") == Some("ephemeral");
        self.replaces_by_default && !is_private
    }

    /// Who gets an answer.
    fn readers(&self, answer: &Arguments) -> Option<String> {
        let replaces_stored = self.ts.is_some() && self.replaces(answer);
        let is_stored = replaces_stored || is_public(answer);
        self.conversation.clone().filter(|_| is_stored).or_else(|| self.person.clone())
    }

    /// A new ephemeral message gets the id `new_id`.
    async fn respond(&self, mut call: Call<'_>, new_id: u64) -> Result<(), Error> {
        // The ticket names the conversation by its id, whatever the token's form is.
        call.caller.has_slack_ids = true;
        if let Some(thread_ts) = &self.thread_ts {
            call.arguments.add("thread_ts", thread_ts);
        }
        let replaces = self.replaces(&call.arguments);
        let deletes = call.arguments.is_set("delete_original");
        let stored = self.conversation.as_deref().zip(self.ts.as_deref()).filter(|_| replaces || deletes);
        let is_public = is_public(&call.arguments);
        if let Some((conversation, ts)) = stored {
            let place = Place::find(&call, conversation).await?;
            if !deletes {
                return messages::update_at(&call, &place, ts, Kept::Metadata).await.map(drop);
            }
            messages::delete_at(&call, &place, ts).await?;
        } else if deletes || replaces && is_public {
            call.ask(self.ephemeral(self.original)).await?;
        }
        if call.arguments.message.is_none() {
            return if deletes { Ok(()) } else { Err(PayloadError::NoText.into()) };
        }
        if is_public && self.post(&call).await? {
            return Ok(());
        }
        let id = if replaces { self.original } else { new_id };
        Ok(show(&call, self.ephemeral(id)).await?)
    }

    /// Shows who has run which command. Its text stays between the person and the bot.
    async fn post_command(&self, caller: &Caller, command: &str) -> Result<(), Error> {
        let Some(person) = &self.person else { return Ok(()) };
        let line = json!({ "type": "mrkdwn", "text": format!("<@{person}> `/{command}`") });
        let body =
            json!({ "blocks": [{ "type": "context", "elements": [line] }], "thread_ts": self.thread_ts });
        let key = HeaderValue::from_str(&format!("command-{}-{}", self.interaction, self.original));
        let headers: HeaderMap =
            key.into_iter().map(|key| (HeaderName::from_static("idempotency-key"), key)).collect();
        let readers = |_: &Arguments| self.conversation.clone();
        let mut caller = caller.clone();
        caller.has_slack_ids = true;
        let mut call = Call::parse(caller, &headers, "", body.to_string().into(), JSON, readers).await?;
        // The layout still shows the person, who needs no notification of their own command.
        for part in call.arguments.message.iter_mut().flat_map(|message| &mut message.parts) {
            part.text = papo_markup::silence(&part.text, &[], MESSAGE_BYTES);
        }
        self.post(&call).await.map(drop)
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

fn is_public(answer: &Arguments) -> bool {
    answer.get("response_type") == Some("in_channel")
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
        if !ticket.is_submission {
            ticket
                .acknowledge(&caller)
                .await
                .map_err(Error::naming(Refusal::NoSuchInteraction, "expired_url"))?;
        }
        let call = Call::parse(caller, &head.headers, "", body, media_type(&head.headers), |answer| {
            ticket.readers(answer)
        })
        .await?;
        messages::require_whole(&call)?;
        let answer = Writer::new(&call, Purpose::Post).with_warnings(json!({}));
        ticket.respond(call, Timestamp::now().micros()).await.map(|()| answer)
    };
    answered.await.map_err(|error| error.with_status(StatusCode::BAD_REQUEST))
}

pub(super) async fn post_ephemeral(call: &Call<'_>) -> Result<Value, Error> {
    call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    messages::require_whole(call)?;
    let place = call.place().await?;
    let (person, _) = find_person(call, call.arguments.require("user")?).await?;
    let ts = Timestamp::now();
    let mut keys = ShowEphemeral {
        to: Some(person.user.as_str().into()),
        id: Some(ts.micros()),
        channel: place.channel(),
        ..ShowEphemeral::default()
    };
    if let Some(thread_ts) = call.arguments.get("thread_ts")
        && let Some(message) = messages::find(call, place.conversation(), thread_ts).await?
    {
        keys.thread = Some(message.reply_to.unwrap_or(message.index));
    }
    show(call, keys).await.map_err(Error::naming(Refusal::NoSuchRecipient, "user_not_in_channel"))?;
    Ok(Writer::new(call, Purpose::Post).with_warnings(json!({ "message_ts": ts.to_string() })))
}

/// Shows the call's message where `keys` say.
async fn show(call: &Call<'_>, keys: ShowEphemeral) -> Result<(), Refused> {
    let first = keys.id.unwrap_or_default();
    let parts = call.arguments.message.as_ref().map_or(&[][..], |message| &message.parts);
    for (number, part) in (0..).zip(parts) {
        let mut keys = keys.clone();
        keys.id = Some(first.wrapping_add(number));
        keys.continues = (number > 0).then_some(first);
        keys.message = Some(part.text.clone());
        if let Some(interactive) = &part.interactive {
            keys.message = Some(interactive.caption.clone());
            keys.controls = Some(json!(interactive.controls).to_string());
        }
        if !part.layout.is_empty() {
            keys.layout = Some(part.layout.to_json());
            keys.source = part.has_elements().then(|| part.source.to_json(None));
        }
        call.ask(keys).await?;
    }
    Ok(())
}

/// Repeats a request during an outage, where its bot cannot.
pub(super) async fn persist<T, E: Into<Error>, F: Future<Output = Result<T, E>>>(
    attempt: impl Fn() -> F,
) -> Result<T, Error> {
    let deadline = Instant::now() + PATIENCE;
    loop {
        match attempt().await.map_err(Into::into) {
            Err(error) if error.may_pass() && Instant::now() < deadline => {}
            result => return result,
        }
        sleep(AGAIN).await;
    }
}
