//! Signed requests to the app, in Slack's forms.

use std::time::{Duration, UNIX_EPOCH};

use http::request::Builder;
use http::{Request, Response};
use hyper::body::Bytes;
use ring::hmac;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::envelope::{Envelope, Kind};
use crate::web::{NoAnswer, Web};
use crate::{Addresses, Problem, variable};

/// How long the app may take to answer.
pub(crate) const PATIENCE: Duration = Duration::from_secs(30);

pub(crate) struct App {
    web: Web,
    addresses: Addresses,
    key: hmac::Key,
    /// Apps from before signatures compare this instead.
    verification_token: String,
}

enum Body {
    Json(Value),
    Form(Value),
}

impl App {
    pub(crate) fn from_environment(web: Web, addresses: Addresses) -> Result<Self, Problem> {
        let key = hmac::Key::new(hmac::HMAC_SHA256, variable("SLACK_SIGNING_SECRET")?.as_bytes());
        let verification_token = variable("SLACK_VERIFICATION_TOKEN").unwrap_or_default();
        Ok(Self { web, addresses, key, verification_token })
    }

    /// Checks that the app is up, and takes the relay's requests.
    pub(crate) async fn verify(&self) -> Result<(), Problem> {
        let token = &self.verification_token;
        let challenge = Uuid::new_v4().simple().to_string();
        let body = if self.addresses.no_events {
            Body::Form(json!({ "ssl_check": "1", "token": token }))
        } else {
            Body::Json(json!({ "type": "url_verification", "challenge": challenge, "token": token }))
        };
        let answer = self.send(Request::post(self.addresses.address.as_str()), body, PATIENCE).await;
        let answer = answer.map_err(|error| Problem::App(error.to_string()))?;
        match answer.status().as_u16() {
            401 | 403 => Err(Problem::Signature(answer.status())),
            502..=504 => Err(Problem::App(answer.status().to_string())),
            // Many handlers of commands do not know `ssl_check`, and fail on it.
            _ if self.addresses.no_events => Ok(()),
            200..300
                if String::from_utf8_lossy(answer.body().as_deref().unwrap_or_default())
                    .contains(&challenge) =>
            {
                Ok(())
            }
            _ => Err(Problem::Challenge(answer.status())),
        }
    }

    pub(crate) async fn post(
        &self,
        envelope: &Envelope,
        patience: Duration,
    ) -> Result<Response<Option<Bytes>>, NoAnswer> {
        let mut payload = envelope.payload.clone();
        if let Some(fields) = payload.as_object_mut() {
            fields.insert("token".to_owned(), self.verification_token.as_str().into());
        }
        let body = match envelope.kind {
            Kind::EventsApi if self.addresses.no_events => return Ok(Response::default()),
            Kind::EventsApi => Body::Json(payload),
            Kind::SlashCommands => Body::Form(payload),
            Kind::Interactive => Body::Form(json!({ "payload": payload })),
        };
        let mut head = Request::post(self.addresses.of(envelope).as_str());
        if envelope.retry_attempt > 0 {
            let reason =
                if envelope.retry_reason == "timeout" { "http_timeout" } else { &envelope.retry_reason };
            head = head
                .header("X-Slack-Retry-Num", envelope.retry_attempt)
                .header("X-Slack-Retry-Reason", reason);
        }
        self.send(head, body, patience).await
    }

    async fn send(
        &self,
        head: Builder,
        body: Body,
        patience: Duration,
    ) -> Result<Response<Option<Bytes>>, NoAnswer> {
        let (media_type, body) = match body {
            Body::Json(value) => ("application/json", value.to_string()),
            Body::Form(fields) => ("application/x-www-form-urlencoded", form(&fields)),
        };
        let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
        let signature = hmac::sign(&self.key, format!("v0:{now}:{body}").as_bytes());
        let digits = data_encoding::HEXLOWER.encode(signature.as_ref());
        let head = head
            .header("Content-Type", media_type)
            .header("X-Slack-Request-Timestamp", now)
            .header("X-Slack-Signature", format!("v0={digits}"));
        self.web.fetch(head, body, patience).await
    }
}

fn form(fields: &Value) -> String {
    let mut form = form_urlencoded::Serializer::new(String::new());
    for (name, value) in fields.as_object().into_iter().flatten() {
        match value {
            Value::Null => form.append_pair(name, ""),
            Value::String(text) => form.append_pair(name, text),
            other => form.append_pair(name, &other.to_string()),
        };
    }
    form.finish()
}
