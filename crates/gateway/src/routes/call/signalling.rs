//! Passes messages between a browser and LiveKit, one at a time and without reading them.
//!
//! Copying bytes would be simpler, but the gateway could then limit neither the size nor the rate of messages.
//!
//! Ending this connection never ends the call. LiveKit keeps a participant whose media flows, and the library resumes at any gateway.

use std::convert::Infallible;
use std::time::Duration;

use futures::{SinkExt, StreamExt};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use papo_service::Bucket;
use tokio::time::{Instant, timeout, timeout_at};
use tungstenite::Message;
use tungstenite::protocol::CloseFrame;
use tungstenite::protocol::frame::coding::CloseCode;

use super::upstream::LiveKitSocket;
use crate::admission::websocket::WebSocket;
use crate::memory::figures::USUAL_SIGNAL;
use crate::memory::{Held, Lease};
use crate::routes::Web;

/// How long LiveKit may be silent, or either side may take no message. LiveKit pings every ten seconds.
const SILENCE: Duration = Duration::from_secs(30);
/// How long the browser may take to answer a Close.
const CLOSING: Duration = Duration::from_secs(2);

type BrowserSocket = WebSocket<TokioIo<Upgraded>>;

/// Who ends the connection.
enum End {
    Browser,
    /// LiveKit, or the gateway.
    Server,
}

/// Both connections of one participant.
pub(super) struct Signalling {
    browser: BrowserSocket,
    livekit: LiveKitSocket,
    /// What the buffers of `livekit` have grown beyond their usual size.
    growth: Held,
    /// When LiveKit has been silent for too long.
    deadline: Instant,
    rate: Bucket,
}

impl Signalling {
    pub(super) fn new(browser: BrowserSocket, livekit: LiveKitSocket, lease: &Lease) -> Self {
        Self {
            browser,
            livekit,
            growth: lease.hold(0),
            deadline: Instant::now() + SILENCE,
            rate: Bucket::default(),
        }
    }

    pub(super) async fn run(mut self, web: &Web, lease: &Lease) {
        let _exit = web.limits.delay_exit();
        let mut stopping = web.stopping.clone();
        let end = tokio::select! {
            Err(end) = self.pass_all(web, lease) => end,
            _ = stopping.wait_for(|stopping| *stopping) => End::Server,
        };
        // First, so that LiveKit sees the old connection end before the new one arrives.
        drop(self.livekit);
        let reason = match end {
            End::Browser => None,
            End::Server => Some(CloseFrame { code: CloseCode::Away, reason: "come back".into() }),
        };
        let _gone = timeout(CLOSING, self.browser.close(reason)).await;
    }

    async fn pass_all(&mut self, web: &Web, lease: &Lease) -> Result<Infallible, End> {
        loop {
            timeout_at(self.deadline, self.pass_one(web, lease)).await.unwrap_or(Err(End::Server))?;
        }
    }

    async fn pass_one(&mut self, web: &Web, lease: &Lease) -> Result<(), End> {
        tokio::select! {
            message = self.browser.receive() => {
                web.limits.admit_request(&mut self.rate).await;
                self.send_to_livekit(message.ok_or(End::Browser)?).await
            }
            message = self.livekit.next() => {
                self.deadline = Instant::now() + SILENCE;
                self.send_to_browser(message.and_then(Result::ok).ok_or(End::Server)?, lease).await
            }
        }
    }

    async fn send_to_livekit(&mut self, message: Message) -> Result<(), End> {
        self.count(&message);
        self.livekit.send(message).await.map_err(|_| End::Server)
    }

    async fn send_to_browser(&mut self, message: Message, lease: &Lease) -> Result<(), End> {
        self.count(&message);
        let _held = lease.hold(message.len());
        let sent = match message {
            Message::Binary(bytes) => self.browser.send_binary(&bytes).await,
            Message::Text(text) => self.browser.send_all(&[text.to_string()]).await,
            // Reverse proxies close silent connections.
            Message::Ping(_) => self.browser.ping("").await,
            Message::Pong(_) | Message::Frame(_) => Ok(()),
            Message::Close(_) => return Err(End::Server),
        };
        sent.map_err(|_| End::Browser)
    }

    /// Both buffers of the connection to LiveKit grow with the largest message, and never shrink.
    fn count(&mut self, message: &Message) {
        let bytes = 2 * message.len().saturating_sub(USUAL_SIGNAL);
        self.growth.resize(self.growth.bytes().max(bytes));
    }
}
