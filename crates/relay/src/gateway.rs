//! Requests to Papo's gateway.

use std::time::Duration;

use futures::StreamExt;
use http::request::Builder;
use http::{Request, StatusCode};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use serde_json::{Value, json};
use tokio::time::{sleep, timeout};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::client::generate_key;
use tokio_tungstenite::tungstenite::protocol::Role;
use uuid::Uuid;

use crate::web::Web;
use crate::{PAUSE, Problem, addresses, variable};

/// A gateway repeats a request for nine seconds before it answers with an error.
const PATIENCE: Duration = Duration::from_secs(12);
const TOKEN_ERRORS: [&str; 5] =
    ["invalid_auth", "not_authed", "token_revoked", "account_inactive", "not_allowed_token_type"];

pub(crate) type Socket = WebSocketStream<TokioIo<Upgraded>>;

pub(crate) struct Gateway {
    web: Web,
    /// It has no slash at its end.
    api: String,
    token: String,
}

impl Gateway {
    pub(crate) fn from_environment(web: Web) -> Result<Self, Problem> {
        let url = addresses::whole(&variable("SLACK_API_URL")?).map_err(|_| Problem::ApiAddress)?;
        let host = format!(".{}", url.host_str().unwrap_or_default().trim_end_matches('.'));
        let api = url.as_str().trim_end_matches('/').to_owned();
        if host.ends_with(".slack.com") || !api.ends_with("/api") {
            return Err(Problem::ApiAddress);
        }
        // An app with a preloaded file has its token in PAPO_BOT_TOKEN.
        let token = variable("PAPO_BOT_TOKEN").or_else(|_| variable("SLACK_BOT_TOKEN"))?;
        Ok(Self { web, api, token: token.trim().to_owned() })
    }

    fn post(&self, path: &str) -> Builder {
        Request::post(format!("{}/{path}", self.api))
            .header("Authorization", format!("Bearer {}", self.token))
            .header("Content-Type", "application/json")
    }

    /// Returns an address that works for a minute.
    pub(crate) async fn socket_address(&self) -> Result<String, Problem> {
        let body = json!({ "explicit_ack": true }).to_string();
        let response = self
            .web
            .fetch(self.post("apps.connections.open"), body, PATIENCE)
            .await
            .map_err(Problem::gateway)?;
        let status = response.status();
        let answer: Value =
            serde_json::from_slice(&response.into_body().unwrap_or_default()).unwrap_or_default();
        // Behind a proxy, the gateway may be wrong about its own scheme and prefix.
        if let Some((_, method)) = answer["url"].as_str().and_then(|url| url.rsplit_once("/api/")) {
            return Ok(format!("{}/{method}", self.api));
        }
        Err(match answer["error"].as_str() {
            Some(word) if TOKEN_ERRORS.contains(&word) => Problem::Token(word.to_owned()),
            Some(word) => Problem::gateway(word),
            None => Problem::gateway(status),
        })
    }

    /// The handshake goes through the HTTP client, so the socket has the same authorities and proxy as other requests.
    pub(crate) async fn connect(&self, address: &str) -> Result<Socket, Problem> {
        let head = Request::get(address)
            .header("Connection", "Upgrade")
            .header("Upgrade", "websocket")
            .header("Sec-WebSocket-Version", "13")
            .header("Sec-WebSocket-Key", generate_key());
        let response = self.web.send(head, String::new(), PATIENCE).await.map_err(Problem::gateway)?;
        if response.status() != StatusCode::SWITCHING_PROTOCOLS {
            return Err(Problem::gateway(format!("WebSocket: {}", response.status())));
        }
        let stream = hyper::upgrade::on(response).await.map_err(Problem::gateway)?;
        let mut socket = Socket::from_raw_socket(TokioIo::new(stream), Role::Client, None).await;
        let Ok(Some(Ok(hello))) = timeout(PATIENCE, socket.next()).await else {
            return Err(Problem::gateway("no hello"));
        };
        let hello: Value = serde_json::from_slice(&hello.into_data()).unwrap_or_default();
        if hello["explicit_ack"] == true { Ok(socket) } else { Err(Problem::OldChat) }
    }

    /// Asks for the only attempt at an interaction, until the chat has decided.
    pub(crate) async fn claim(&self, interaction: u64) -> bool {
        let key = Uuid::new_v4().to_string();
        loop {
            let head = self.post("v1/answer").header("Idempotency-Key", &key);
            let body = json!({ "interaction": interaction, "claim": true }).to_string();
            match self.web.fetch(head, body, PATIENCE).await.map(|answer| answer.status().as_u16()) {
                Err(_) | Ok(408 | 429 | 500..) => sleep(PAUSE).await,
                Ok(status) => return status == 200,
            }
        }
    }
}
