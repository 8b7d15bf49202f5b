//! Posts commands and other interactions: at once, at most once, and never after their deadline.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout_at};

use crate::PAUSE;
use crate::app::App;
use crate::envelope::{Envelope, Kind};
use crate::gateway::Gateway;
use crate::web::{MAX_ANSWER, NoAnswer};

const TOO_LONG: &str = "the answer exceeds 500 KiB as JSON";

struct Attempt {
    deadline: Instant,
    /// The payload of the acknowledgement, which may be null. Without an acknowledgement, the chat later tells the person.
    answer: Shared<BoxFuture<'static, Option<Value>>>,
}

pub(crate) struct Interactions {
    app: Arc<App>,
    gateway: Arc<Gateway>,
    /// Attempts outlast a connection. The next one brings the interaction again, and takes the answer back.
    attempts: HashMap<u64, Attempt>,
}

impl Interactions {
    pub(crate) fn new(app: Arc<App>, gateway: Arc<Gateway>) -> Self {
        Self { app, gateway, attempts: HashMap::new() }
    }

    /// Returns the acknowledgement, if there is to be one.
    pub(crate) fn deliver(
        &mut self,
        interaction: u64,
        envelope: Envelope,
    ) -> BoxFuture<'static, Option<Value>> {
        let mut acknowledgement = envelope.acknowledgement();
        let attempt = self.attempts.entry(interaction).or_insert_with(|| {
            let deadline = Instant::now() + Duration::from_millis(envelope.expires_in_ms);
            let running =
                run(Arc::clone(&self.app), Arc::clone(&self.gateway), interaction, envelope, deadline);
            let task = tokio::spawn(timeout_at(deadline, running));
            Attempt { deadline, answer: async { task.await.ok()?.ok()? }.boxed().shared() }
        });
        let answer = attempt.answer.clone();
        Box::pin(async {
            acknowledgement["payload"] = answer.await?;
            Some(acknowledgement)
        })
    }

    pub(crate) fn forget_expired(&mut self) {
        let now = Instant::now();
        self.attempts.retain(|_, attempt| now < attempt.deadline);
    }
}

async fn run(
    app: Arc<App>,
    gateway: Arc<Gateway>,
    interaction: u64,
    envelope: Envelope,
    deadline: Instant,
) -> Option<Value> {
    let may_repeat = envelope.kind == Kind::EventsApi || envelope.asks_for_options();
    if !may_repeat && !gateway.claim(interaction).await {
        tracing::warn!(
            interaction,
            "An interaction has expired or has run before. / Uma interação expirou ou já foi executada."
        );
        return None;
    }
    let cause = loop {
        match app.post(&envelope, deadline.checked_duration_since(Instant::now())?).await {
            Ok(answer) if answer.status().is_success() => {
                match payload(&envelope, answer.body().as_deref()) {
                    Ok(payload) => return Some(payload),
                    Err(cause) => break cause.to_owned(),
                }
            }
            Ok(answer) => break format!("HTTP {}", answer.status().as_u16()),
            Err(NoAnswer::NotSent(_)) => sleep(PAUSE).await,
            Err(error) => break error.to_string(),
        }
    };
    tracing::warn!(
        interaction,
        cause,
        "The app has failed on an interaction. / O app falhou em uma interação."
    );
    match envelope.kind {
        Kind::SlashCommands if cause == TOO_LONG => {
            Some(json!({ "text": "A resposta do app é longa demais.\nThe app's answer is too long." }))
        }
        Kind::SlashCommands => {
            Some(json!({ "text": "O app falhou neste comando.\nThe app has failed on this command." }))
        }
        Kind::EventsApi => Some(Value::Null),
        // An empty acknowledgement would close the form, and lose what the person has typed.
        Kind::Interactive if envelope.payload["type"] == "view_submission" => {
            Some(json!({ "response_action": "errors", "errors": {} }))
        }
        Kind::Interactive => envelope.asks_for_options().then_some(Value::Null),
    }
}

/// Returns what the acknowledgement carries, or why the answer cannot be used.
fn payload(envelope: &Envelope, body: Option<&[u8]>) -> Result<Value, &'static str> {
    if !envelope.accepts_response_payload {
        return Ok(Value::Null);
    }
    let payload = parse(envelope, body.ok_or(TOO_LONG)?).ok_or("invalid JSON")?;
    // Escapes can make a text six times as long.
    if payload.to_string().len() > MAX_ANSWER { Err(TOO_LONG) } else { Ok(payload) }
}

/// Returns `None` for broken JSON. Frameworks send texts such as `OK` for an empty answer.
fn parse(envelope: &Envelope, body: &[u8]) -> Option<Value> {
    let body = body.trim_ascii();
    if body.is_empty() {
        return Some(Value::Null);
    }
    match serde_json::from_slice(body) {
        Ok(value @ (Value::Object(_) | Value::Null)) => Some(value),
        _ if envelope.kind != Kind::SlashCommands => (!body.starts_with(b"{")).then_some(Value::Null),
        Ok(Value::String(text)) => Some(json!({ "text": text })),
        _ => Some(json!({ "text": String::from_utf8_lossy(body) })),
    }
}
