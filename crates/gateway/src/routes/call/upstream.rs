//! The gateway's request to LiveKit. It is made anew, so neither the browser's cookie nor a token of its choice gets there.

use std::time::Duration;

use axum::http::header::{AUTHORIZATION, USER_AGENT};
use axum::http::request::Parts;
use axum::http::{Request, StatusCode};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_tungstenite::{WebSocketStream, client_async_with_config};
use tungstenite::Error;
use tungstenite::client::IntoClientRequest;
use tungstenite::protocol::WebSocketConfig;
use url::form_urlencoded;

use super::turned_away::TurnedAway;
use crate::admission::problems::Problem;
use crate::memory::figures::LIVEKIT_MESSAGE;

/// The one key that is passed on. It describes the browser and its tracks. LiveKit takes room, identity and name from the token alone.
const JOIN_REQUEST: &str = "join_request";
/// How long LiveKit may take to answer. The library waits for 15 s.
const PATIENCE: Duration = Duration::from_secs(5);
/// The most bytes of one read.
const READ: usize = 4 * 1024;

pub(super) type LiveKitSocket = WebSocketStream<TcpStream>;

/// What LiveKit has answered. The body of a response is dropped, because LiveKit repeats a refused token in it.
enum Handshake {
    Open(Box<LiveKitSocket>),
    Status(StatusCode),
}

/// A request of a browser that the chat has admitted.
pub(super) struct Upstream<'a> {
    /// LiveKit's host and port.
    authority: &'a str,
    token: String,
    browser: &'a Parts,
}

impl<'a> Upstream<'a> {
    pub(super) const fn new(authority: &'a str, token: String, browser: &'a Parts) -> Self {
        Self { authority, token, browser }
    }

    pub(super) async fn connect(&self) -> Result<LiveKitSocket, TurnedAway> {
        match self.send("/rtc/v1").await? {
            Handshake::Open(socket) => Ok(*socket),
            Handshake::Status(status) => Err(explain(status)),
        }
    }

    /// LiveKit ignores the offer of a WebSocket at this path, so one client serves for both.
    pub(super) async fn validate(&self) -> Result<(), TurnedAway> {
        match self.send("/rtc/v1/validate").await? {
            Handshake::Open(_) | Handshake::Status(StatusCode::OK) => Ok(()),
            Handshake::Status(status) => Err(explain(status)),
        }
    }

    async fn send(&self, path: &str) -> Result<Handshake, TurnedAway> {
        let request = self.request(path).ok_or_else(bad_join_request)?;
        let config = WebSocketConfig::default()
            .read_buffer_size(READ)
            .write_buffer_size(0)
            .max_frame_size(Some(LIVEKIT_MESSAGE))
            .max_message_size(Some(LIVEKIT_MESSAGE));
        let handshake = async {
            let stream = TcpStream::connect(self.authority).await?;
            stream.set_nodelay(true)?;
            client_async_with_config(request, stream, Some(config)).await
        };
        match timeout(PATIENCE, handshake).await {
            Ok(Ok((socket, _))) => Ok(Handshake::Open(Box::new(socket))),
            Ok(Err(Error::Http(response))) => Ok(Handshake::Status(response.status())),
            Ok(Err(_)) | Err(_) => Err(Problem::LivekitUnreachable.into()),
        }
    }

    fn request(&self, path: &str) -> Option<Request<()>> {
        let query = passed_query(self.browser.uri.query().unwrap_or_default());
        let mut request = format!("ws://{}{path}?{query}", self.authority).into_client_request().ok()?;
        let headers = request.headers_mut();
        headers.insert(AUTHORIZATION, format!("Bearer {}", self.token).parse().ok()?);
        // LiveKit chooses codecs and workarounds by the kind of browser.
        if let Some(agent) = self.browser.headers.get(USER_AGENT).filter(|agent| agent.to_str().is_ok()) {
            headers.insert(USER_AGENT, agent.clone());
        }
        Some(request)
    }
}

/// The value is encoded again, so that LiveKit cannot find a second key in it.
fn passed_query(query: &str) -> String {
    let pair = form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == JOIN_REQUEST);
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pair).finish()
}

/// The chat has admitted the person, so LiveKit's 401 must not look like lost access.
fn explain(status: StatusCode) -> TurnedAway {
    match status {
        StatusCode::BAD_REQUEST => bad_join_request(),
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => Problem::LivekitRefused.into(),
        _ => Problem::LivekitUnreachable.into(),
    }
}

fn bad_join_request() -> TurnedAway {
    TurnedAway::bad_request(
        "`join_request` is missing or not valid.",
        "`join_request` falta ou não é válido.",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #![proptest_config(papo_fuzz::cases(500))]

        #[test]
        fn fuzz_no_other_key_is_passed_on(query in "(join_request=|access_token=|publish=|%26|%3B|%0D%0A|[&;=#% aé]){0,12}") {
            let passed = passed_query(&format!("{query}&join_request=a"));
            let value = passed.strip_prefix("join_request=").unwrap();
            assert!(!value.contains(['&', ';', '=', '#', ' ', '\r', '\n']), "{passed}");
        }
    }
}
