//! The WebSocket of one page. It receives requests and sends events, each as a JSON object ([`papo_client::json`]).
//!
//! The page's first object is `resume`, with the latest `positions` it received, or none. Positions are sent from time
//! to time, not after every message. So after a reconnection a page may receive messages again, which it recognizes by
//! their index. `resume` also says what the page [`Understands`].
//!
//! A page that understands `changed` needs no rules about messages:
//!
//! * Each record comes with its [`Changes`](super::changes::Changes), and without its own text and files.
//! * The gateway asks for `unread` itself, and the page gets the answer. After that, `counts` has the conversations whose counts
//!   have changed, each with its `index`. If the page asks for `unread`, a new answer follows, but not under the page's request id.
//! * An empty `counts` comes first, by which the page knows that the gateway is not of an earlier release.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Extension;
use axum::extract::State;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{CloseFrame, Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::http::HeaderMap;
use axum::http::header::SEC_WEBSOCKET_KEY;
use axum::response::{IntoResponse, Response};
use papo_client::query::Unread;
use papo_client::{Ask, Event, RequestId, RequestOutcome, Saved, json};
use papo_service::Bucket;
use papo_wire::json::Bounds;
use papo_wire::names;
use serde::Deserialize;
use serde_json::json;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, interval, sleep_until, timeout, timeout_at};

use super::budget::Lease;
use super::compatibility::{Filtered, Understands};
use super::cookie::{Cookies, Proof};
use super::counts::Due;
use super::guard::Visitor;
use super::limits::PagePlace;
use super::lookups::{Found, Lookahead};
use super::meter::Meter;
use super::problems::Problem;
use super::relay::Relay;
use super::{Web, sessions, tree};
use crate::people::Person;

/// How long a page may take to send `resume`.
const FIRST_WORD: Duration = Duration::from_secs(10);
/// How long a page may take to answer a Close.
const CLOSING: Duration = Duration::from_secs(2);
/// The minimum time between two updates of the positions, and the time between two repetitions of `presence`.
const TICK: Duration = Duration::from_secs(10);
/// The number of ticks without a message after which a ping is sent. Reverse proxies close connections that are silent
/// for a minute.
const PING: u32 = 2;
/// The maximum size of a page's request in bytes: a message of 8 KiB, with escapes and keys.
const REQUEST: usize = 64 * 1024;
/// The buffer size of each connection in bytes. Small, since there are thousands.
const BUFFER: usize = 4 * 1024;

/// WebSocket close codes.
mod code {
    /// The gateway is stopping. The page continues at another one.
    pub(super) const GOING_AWAY: u16 = 1001;
    /// The page sent an invalid message.
    pub(super) const MALFORMED: u16 = 1007;
    /// The session is invalid. The user must log in again.
    pub(super) const NO_SESSION: u16 = 4401;
    /// The page reads too slowly or sent nothing. It should reconnect.
    pub(super) const TOO_SLOW: u16 = 4408;
}

/// Why the gateway closes a connection, or `None` if the page has closed it.
type End = Option<(u16, &'static str)>;

#[derive(Deserialize)]
struct Resume {
    positions: Option<String>,
    #[serde(default)]
    understands: Understands,
}

impl Resume {
    /// The page's positions. Without valid ones, the page starts with new messages.
    fn positions(&self) -> Saved {
        self.positions
            .as_deref()
            .and_then(|positions| serde_json::from_str(positions).ok())
            .unwrap_or_default()
    }
}

/// Opens a WebSocket for a browser that has a session.
pub(super) async fn open(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    Extension(meter): Extension<Arc<Meter>>,
    headers: HeaderMap,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> Response {
    // First, so that a probe learns why a WebSocket was refused.
    let place = match take_place(&web, visitor) {
        Ok(place) => place,
        Err(problem) => {
            web.problems.report(problem, &headers);
            return problem.into_response();
        }
    };
    let Ok(upgrade) = upgrade else {
        // A proxy that drops the upgrade still passes the key. Other requests are probes.
        if headers.contains_key(SEC_WEBSOCKET_KEY) {
            web.problems.report(Problem::WebsocketRequired, &headers);
        }
        return Problem::WebsocketRequired.into_response();
    };
    let proof = match sessions::proof(&web, &Cookies::read(&headers)).await {
        Ok(proof) => proof,
        Err(refused) => return refused.into_response(),
    };
    let upgrade = upgrade.read_buffer_size(BUFFER).write_buffer_size(0);
    upgrade.max_frame_size(REQUEST).max_message_size(REQUEST).on_upgrade(async move |mut socket| {
        let _place = place;
        let [requests, answers] = [(); 2].map(|()| web.admission.budget.lease(visitor.home));
        meter.start(requests.clone());
        let serve = async {
            let end = converse(&mut socket, web, proof, &meter, answers.clone()).await;
            close(&mut socket, end).await
        };
        tokio::select! {
            // If the page has gone, nothing is left to do.
            _gone = serve => {}
            () = requests.revoked() => {}
            () = answers.revoked() => {}
        }
    })
}

fn take_place(web: &Web, visitor: Visitor) -> Result<(OwnedSemaphorePermit, PagePlace), Problem> {
    let admitted = web.admission.admit().ok_or(Problem::GatewayFull)?;
    Ok((admitted, web.limits.take_page_place(visitor.home).ok_or(Problem::TooManyPages)?))
}

/// Completes the closing handshake. Otherwise browsers report a failure.
async fn close(socket: &mut WebSocket, end: End) -> Result<(), axum::Error> {
    if let Some((code, reason)) = end {
        socket.send(Message::Close(Some(CloseFrame { code, reason: reason.into() }))).await?;
    }
    // Reading also sends the answer to the page's own Close.
    let _late = timeout(CLOSING, async { while let Some(Ok(_)) = socket.recv().await {} }).await;
    Ok(())
}

async fn converse(socket: &mut WebSocket, mut web: Web, proof: Proof, meter: &Meter, answers: Lease) -> End {
    let (positions, understands) = match timeout(FIRST_WORD, socket.recv()).await {
        Ok(Some(Ok(Message::Text(text)))) => {
            match Bounds::REQUEST.parse(text.as_bytes()).and_then(Resume::deserialize) {
                Ok(resume) => (resume.positions(), resume.understands),
                Err(_) => return Some((code::MALFORMED, "resume first")),
            }
        }
        Ok(_) => return None,
        Err(_) => return Some((code::TOO_SLOW, "nothing was said")),
    };
    // Another user has logged in in this browser, and the page does not know yet.
    if !positions.user.is_empty() && names::key(&positions.user) != names::key(&proof.user) {
        return Some((code::NO_SESSION, "log in again"));
    }
    let lookups = understands.changes().then(|| web.lookups.clone());
    if lookups.is_some() {
        socket
            .send(Message::Text(Utf8Bytes::from_static(r#"{"event":"counts","conversations":[]}"#)))
            .await
            .ok()?;
    }
    let mut events = Lookahead::new(lookups, proof.token.clone());
    let mut relay = Relay::new(understands, web.rendering.clone());
    let mut person = web.people.join(true);
    person.backlog.watch(move |bytes| answers.set(bytes));
    let login = RequestId::random();
    person.ask(login.clone(), proof.ask(positions));
    // Created once per connection, not once per message.
    let mut stopping = pin!(async { drop(web.stopping.wait_for(|stopping| *stopping).await) });
    let mut ticks = interval(TICK);
    let (limits, mut requests) = (Arc::clone(&web.limits), Bucket::default());
    let mut is_in = false;
    let mut unsaid = Unsaid::default();
    loop {
        let (mut held, mut found, counts_due) = (None, Found::default(), relay.counts_due());
        let next = tokio::select! {
            next = events.next(&mut person) => match next.map(|next| { (held, found) = (next.held, next.found); next.event }) {
                Some(Event::Progress(positions)) => match unsaid.take(positions) {
                    Some(first) => relay.text(&Event::Progress(first)),
                    None => continue,
                },
                Some(Event::Answered(answered)) if answered.request == login => match answered.outcome {
                    RequestOutcome::Stored(_) => {
                        is_in = true;
                        meter.reset();
                        continue;
                    }
                    RequestOutcome::Refused(_) => return Some((code::NO_SESSION, "log in again")),
                    _ => return Some((code::TOO_SLOW, "nobody answers")),
                },
                Some(Event::SessionRejected(_)) => return Some((code::NO_SESSION, "log in again")),
                Some(event) => {
                    // The page's positions are of the lost history, so the next ones are sent at once.
                    if matches!(event, Event::Restored { .. }) {
                        unsaid = Unsaid::default();
                    }
                    match relay.filter(event, &found) {
                        Filtered::Send(event) => relay.text_with(&event, &found),
                        Filtered::Replace(events) => {
                            for event in events {
                                socket.send(Message::Text(relay.text(&event))).await.ok()?;
                            }
                            continue;
                        }
                        Filtered::Ask(id, ask) => {
                            person.ask(id, ask);
                            continue;
                        }
                    }
                }
                None => {
                    // Without the latest positions, the page would begin at the same place again.
                    if let Some(positions) = unsaid.positions.take() {
                        let _gone = socket.send(Message::Text(relay.text(&Event::Progress(positions)))).await;
                    }
                    return Some((code::TOO_SLOW, "too much has happened"));
                }
            },
            // The page's requests wait until it is logged in.
            frame = socket.recv(), if is_in => match frame {
                Some(Ok(Message::Text(text))) => {
                    limits.admit_request(&mut requests).await;
                    meter.reset();
                    match take(&person, &mut relay, &text) {
                        Some(answer) => answer.into(),
                        None => continue,
                    }
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_))) => continue,
                Some(Ok(Message::Binary(_))) => return Some((code::MALFORMED, "only text")),
                _ => break,
            },
            Some(()) = async { sleep_until(counts_due?).await; Some(()) } => match relay.count() {
                Some(Due::Send(counts)) => counts.into(),
                Some(Due::Ask(id)) => {
                    person.ask(id, Ask::Read(Unread {}.into()));
                    continue;
                }
                None => continue,
            },
            _ = ticks.tick() => {
                if let Some((id, ask)) = relay.repeat_presence() {
                    person.ask(id, ask);
                }
                match unsaid.tick() {
                    Some(Word::Positions(positions)) => relay.text(&Event::Progress(*positions)),
                    Some(Word::Ping) => Utf8Bytes::from_static(r#"{"event":"ping"}"#),
                    None => continue,
                }
            }
            _ = &mut stopping => return Some((code::GOING_AWAY, "come back")),
        };
        unsaid.silence = 0;
        held.iter_mut().for_each(|held| held.add(next.len()));
        if socket.send(Message::Text(next)).await.is_err() {
            break;
        }
    }
    // A page that is being closed sends its last markers, and the end of its session would drop them.
    let deadline = Instant::now() + CLOSING;
    while relay.awaits_markers() {
        relay.filter(timeout_at(deadline, person.next()).await.ok()??, &Found::default());
    }
    None
}

/// What a page is sent from time to time: positions and pings.
#[derive(Default)]
struct Unsaid {
    /// Whether the page has received its first positions.
    has_begun: bool,
    positions: Option<Saved>,
    /// The number of ticks since the last message.
    silence: u32,
}

/// A periodic message.
enum Word {
    Positions(Box<Saved>),
    Ping,
}

impl Unsaid {
    /// Stores the latest positions. The first ones are returned instead, to be sent at once.
    fn take(&mut self, positions: Saved) -> Option<Saved> {
        if std::mem::replace(&mut self.has_begun, true) {
            self.positions = Some(positions);
            return None;
        }
        Some(positions)
    }

    fn tick(&mut self) -> Option<Word> {
        self.silence += 1;
        let positions = self.positions.take().map(Box::new).map(Word::Positions);
        positions.or_else(|| (self.silence >= PING).then_some(Word::Ping))
    }
}

/// Sends a page's request to the chat. Returns the gateway's own answer to `preview`, or an error event.
fn take(person: &Person, relay: &mut Relay, text: &str) -> Option<String> {
    match json::ask(text) {
        Ok((id, ask)) => {
            if relay.asked(&id, &ask) {
                person.ask(id, ask);
            }
            None
        }
        Err(mistake) => {
            let keys =
                Bounds { keys: Some(&["request_id", "service", "text", "mentions"]), ..Bounds::REQUEST };
            // A request that exceeds the bounds still has an id.
            let id = Bounds { keys: Some(&["request_id"]), ..Bounds::REQUEST };
            let request =
                keys.parse(text.as_bytes()).or_else(|_| id.parse(text.as_bytes())).unwrap_or_default();
            let answer = if request["service"] == "preview" {
                tree::preview(&request)
            } else {
                Err(mistake.to_string())
            };
            let error = |text| {
                json!({ "event": "error", "request_id": request["request_id"], "text": text }).to_string()
            };
            Some(answer.unwrap_or_else(error))
        }
    }
}
