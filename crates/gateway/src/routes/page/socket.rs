//! The WebSocket of one page. It receives requests and sends events, each as a JSON object ([`papo_client::json`]).
//!
//! The page's first object is `resume`, with the latest `positions` it received, or none. Positions are sent from time
//! to time, not after every message. So after a reconnection a page may receive messages again, which it recognizes by
//! their index. `resume` also says what the page [`Understands`].
//!
//! A page that understands `changed` needs no rules about messages:
//!
//! * Each record comes with its [`Changes`](crate::feed::Changes), and without its own text and files.
//! * The gateway asks for `unread` itself, and the page gets the answer. After that, `counts` has the conversations whose counts
//!   have changed, each with its `index`. If the page asks for `unread`, a new answer follows, but not under the page's request id.
//!
//! A page of a large chat sends `showing`, with the `channel` that it shows, if any. That has no answer, and sets its [`Focus`].
//!
//! A page replaces a connection that is silent for two seconds after it has sent something. So the gateway pings while it reads no requests.
//! A browser shows a page nothing of a message until all of it has arrived, so `resume` may have `parts_above`. An event of more bytes then
//! comes as `part` events, whose `text`s it joins up to the one without `more`.

use std::convert::Infallible;
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Extension;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use papo_client::query::Unread;
use papo_client::{Ask, Event, RequestExtras, RequestId, RequestOutcome, Saved, json};
use papo_protocol::wire::json::Bounds;
use papo_protocol::wire::limits::NAME_BYTES;
use papo_protocol::wire::names;
use papo_service::Bucket;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until, timeout};
use tungstenite::protocol::CloseFrame;
use tungstenite::{Message, Utf8Bytes};

use super::compatibility::{Filtered, Understands};
use super::counts::Due;
use super::relay::Relay;
use super::{deadline, fan_out, manifest, short_lists, tree};
use crate::admission::body::decoding;
use crate::admission::meter::Meter;
use crate::admission::visit::Visitor;
use crate::admission::websocket::WebSocket;
use crate::feed::people::Person;
use crate::feed::{Focus, Found, Lookahead, Turn, Upcoming};
use crate::memory::figures::{COPIES, UNSENT, USUAL_STATE};
use crate::memory::{Admitted, Held, Lease};
use crate::routes::Web;
use crate::routes::login::cookie::{Cookies, Proof};
use crate::routes::login::sessions;
use crate::routes::opening::Opening;
use crate::routes::posting::{Additions, Posting};
use crate::routes::previews::drafts;
use crate::routes::previews::page::PagePreviews;

/// How long a page may take to send `resume`.
const FIRST_WORD: Duration = Duration::from_secs(10);
/// How long a page may take to answer a Close.
const CLOSING: Duration = Duration::from_secs(2);
/// The time between two repetitions of `presence`.
const TICK: Duration = Duration::from_secs(10);
/// The number of ticks without a message after which a ping is sent. Reverse proxies close connections that are silent
/// for a minute.
const PING: u32 = 2;
/// The longest silence while the page's requests are not read.
const BUSY_PING: Duration = Duration::from_millis(1500);
const PING_EVENT: &str = r#"{"event":"ping"}"#;
/// The bytes of an event in one `part`. At 50 kbit/s they take less than half a second.
const PART: usize = 2048;
/// The bytes of one parsed value of a request, such as a name in a list, besides its text.
const VALUE: usize = 72;

/// WebSocket close codes.
mod code {
    /// The gateway is stopping, or full. The page continues at another one.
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

const LOG_IN_AGAIN: End = Some((code::NO_SESSION, "log in again"));

type Socket = WebSocket<TokioIo<Upgraded>>;

#[derive(Deserialize)]
struct Resume {
    positions: Option<String>,
    #[serde(default)]
    understands: Understands,
    parts_above: Option<usize>,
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
    mut request: Request,
) -> Response {
    let Opening { upgrade, response, admitted, lease, place } =
        match Opening::admit(&web, visitor, &mut request) {
            Ok(opening) => opening,
            Err(problem) => return problem.into_response(),
        };
    let cookies = Cookies::read(request.headers());
    let proof = match sessions::proof(&web, &cookies).await {
        Ok(proof) => proof,
        Err(refused) => return refused.into_response(),
    };
    tokio::spawn(async move {
        let _place = place;
        let Ok(stream) = upgrade.await else { return };
        meter.start();
        let mut socket = WebSocket::new(TokioIo::new(stream), &lease);
        tokio::select! {
            () = serve(&mut socket, &web, &proof, admitted, &lease) => {}
            () = lease.revoked() => {}
        }
    });
    response
}

async fn serve(socket: &mut Socket, web: &Web, proof: &Proof, mut admitted: Admitted, lease: &Lease) {
    let page = match timeout(FIRST_WORD, socket.receive()).await {
        Ok(Some(Message::Text(text))) => {
            // The place of a page that waits has room for usual positions.
            socket.charge();
            let waiting = lease.hold(text.len().saturating_sub(USUAL_STATE));
            let turn = await_turn(socket, web).await;
            drop(waiting);
            turn.and_then(|turn| Page::resume(web, proof, &text, lease.clone(), turn))
        }
        Ok(_) => Err(None),
        Err(_) => Err(Some((code::TOO_SLOW, "nothing was said"))),
    };
    let end = match page {
        Ok(mut page) => {
            let Err(end) = page.converse(socket, web, proof, &mut admitted).await;
            if end.is_none() {
                let _late = timeout(CLOSING, page.await_markers()).await;
            }
            end
        }
        Err(end) => end,
    };
    let reason = end.map(|(code, reason)| CloseFrame { code: code.into(), reason: reason.into() });
    let _gone = timeout(CLOSING, socket.close(reason)).await;
}

/// Pings keep the page waiting, and reveal that it has gone. Reading would take the requests that follow `resume`.
async fn await_turn(socket: &mut Socket, web: &Web) -> Result<Option<Turn>, End> {
    let mut turn = pin!(web.feed.arrivals.wait());
    loop {
        if let Ok(turn) = timeout(CLOSING, &mut turn).await {
            return Ok(turn);
        }
        if *web.stopping.borrow() {
            return Err(Some((code::GOING_AWAY, "come back")));
        }
        // A page that reads nothing must not sit on its turn.
        let ping = timeout(CLOSING, socket.send(Utf8Bytes::from_static(PING_EVENT)));
        ping.await.ok().and_then(Result::ok).ok_or(None)?;
    }
}

/// A page that has sent `resume`.
///
/// Its task is as large as everything that it holds while it waits. So events, which are large, are handled without waiting.
struct Page {
    person: Person,
    events: Lookahead,
    relay: Relay,
    previews: PagePreviews,
    /// The id of the login, until that has succeeded.
    login: Option<RequestId>,
    /// Held until the page has caught up.
    turn: Option<Turn>,
    unsent: Vec<Utf8Bytes>,
    /// This page's part of `unsent`, if that is a message that other pages get too.
    share: Option<Held>,
    next_tick: Instant,
    /// The number of ticks since the last message.
    silence: u32,
    /// When the last message was sent.
    sent_at: Instant,
    /// Events of more bytes are sent in parts.
    parts_above: usize,
}

impl Page {
    fn resume(
        web: &Web,
        proof: &Proof,
        text: &str,
        lease: Lease,
        turn: Option<Turn>,
    ) -> Result<Box<Self>, End> {
        let resume = Bounds::REQUEST.parse(text.as_bytes()).and_then(Resume::deserialize);
        let resume = resume.map_err(|_| Some((code::MALFORMED, "resume first")))?;
        let positions = resume.positions();
        // Another user has logged in in this browser, and the page does not know yet.
        if !positions.user.is_empty() && names::key(&positions.user) != names::key(&proof.user) {
            return Err(LOG_IN_AGAIN);
        }
        let has_changes = resume.understands.changes();
        // On a slow network, the first regular ping would come too late for a page that waits for its login.
        let first = has_changes.then(|| Utf8Bytes::from_static(PING_EVENT));
        let person = web.people.join_within(lease, true);
        let login = RequestId::random();
        person.backlog.await_answer(login.clone(), (text.len() * COPIES).saturating_sub(USUAL_STATE), None);
        person.ask(login.clone(), proof.ask(positions));
        Ok(Box::new(Self {
            person,
            events: Lookahead::new(&web.feed, proof.token.clone(), has_changes),
            relay: Relay::new(resume.understands, web.rendering.clone(), web.people.count()),
            previews: PagePreviews::default(),
            login: Some(login),
            turn,
            unsent: first.into_iter().collect(),
            next_tick: Instant::now() + TICK,
            share: None,
            silence: 0,
            sent_at: Instant::now(),
            parts_above: resume.parts_above.map_or(usize::MAX, |bytes| bytes.max(PART)),
        }))
    }

    async fn converse(
        &mut self,
        socket: &mut Socket,
        web: &Web,
        proof: &Proof,
        admitted: &mut Admitted,
    ) -> Result<Infallible, End> {
        let bearer = &proof.token;
        // Created once per connection, not once per message.
        let mut stopping = pin!(async { drop(web.stopping.clone().wait_for(|stopping| *stopping).await) });
        let mut timer = pin!(sleep_until(self.next_tick));
        let mut requests = Bucket::default();
        // The events before one that ends the connection are still sent.
        let mut heard: Result<(), End> = Ok(());
        loop {
            let share = self.share.take();
            let count = self.unsent.len();
            for (number, text) in (1..).zip(std::mem::take(&mut self.unsent)) {
                if number < count && socket.defer(&text) {
                    continue;
                }
                let bytes = text.len();
                let mut sending = pin!(send(socket, text, self.parts_above));
                if share.is_some()
                    && let Some(sent) = fan_out::send(&web.memory.copies, bytes, &mut sending).await
                {
                    sent.map_err(|_| None)?;
                } else {
                    let _held = self.person.backlog.hold(bytes);
                    sending.await.map_err(|_| None)?;
                }
                self.silence = 0;
                self.sent_at = Instant::now();
            }
            drop(share);
            heard?;
            let may_ask = self.login.is_none() && self.person.backlog.may_ask();
            let ping_due = (!may_ask).then(|| self.sent_at + BUSY_PING);
            let due =
                [self.relay.counts_due(), ping_due].into_iter().flatten().fold(self.next_tick, Ord::min);
            if due != timer.deadline() {
                timer.as_mut().reset(due);
            }
            let request = tokio::select! {
                next = self.events.next(&mut self.person) => {
                    self.hear(web, next.ok_or(Some((code::TOO_SLOW, "too much has happened")))?, admitted)?;
                    heard = self.hear_waiting(web, admitted);
                    continue;
                }
                answer = self.previews.next(web) => {
                    self.unsent.push(answer.into());
                    continue;
                }
                // The page's requests wait until it is logged in.
                message = socket.receive(), if may_ask => match message.ok_or(None)? {
                    Message::Text(text) => text,
                    _ => return Err(Some((code::MALFORMED, "only text"))),
                },
                () = &mut timer => {
                    if due == self.next_tick {
                        self.tick(web, admitted)?;
                    } else if Some(due) == ping_due {
                        self.unsent.push(Utf8Bytes::from_static(PING_EVENT));
                    } else {
                        self.count();
                    }
                    continue;
                }
                () = &mut stopping => return Err(Some((code::GOING_AWAY, "come back"))),
            };
            web.limits.admit_request(&mut requests).await;
            let answer = match take(web, bearer, &self.person, &mut self.relay, &request) {
                Taken::Forwarded => continue,
                Taken::Answered(event) => event,
                Taken::Showing(channel) => {
                    self.person.backlog.focus_on(Focus { user: proof.user.as_str().into(), channel });
                    self.relay.note_large_chat();
                    continue;
                }
                Taken::Posted(id, posting) => {
                    self.previews.await_write(id, posting);
                    continue;
                }
                Taken::Draft(keys) => match self.previews.ask(web, bearer, &keys) {
                    Some(event) => event,
                    None => continue,
                },
                Taken::Manifest(keys) => {
                    let _held = self.person.backlog.hold(request.len() * COPIES);
                    Box::pin(manifest::answer(&web.memory, keys)).await
                }
            };
            self.unsent.push(answer.into());
        }
    }

    fn hear(&mut self, web: &Web, next: Upcoming, admitted: &mut Admitted) -> Result<(), End> {
        let Upcoming { event, found, held } = next;
        match &event {
            Event::Answered(answered) if self.login.take_if(|id| *id == answered.request).is_some() => {
                return match answered.outcome {
                    RequestOutcome::Stored(_) => Ok(()),
                    RequestOutcome::Refused(_) => Err(LOG_IN_AGAIN),
                    _ => Err(Some((code::TOO_SLOW, "nobody answers"))),
                };
            }
            Event::Answered(answered) => self.previews.answered(web, answered),
            Event::CaughtUp { .. } => self.turn = None,
            Event::Message(shown) if !shown.missed => self.share = Some(held),
            Event::SessionRejected(_) => return Err(LOG_IN_AGAIN),
            _ => {}
        }
        let may_grow = matches!(event, Event::CaughtUp { .. } | Event::Answered(_));
        match self.relay.filter(event, &found) {
            Filtered::Send(event) => self.unsent.push(self.relay.text(&event, &found)),
            Filtered::Skip => {}
            Filtered::Ask(id, ask) => self.person.ask(id, ask),
        }
        if may_grow { self.measure(admitted) } else { Ok(()) }
    }

    /// Takes further events that are ready, so that they share one write. A login brings one for each channel.
    fn hear_waiting(&mut self, web: &Web, admitted: &mut Admitted) -> Result<(), End> {
        while self.share.is_none()
            && self.unsent.iter().map(|text| text.len()).sum::<usize>() < UNSENT
            && let Some(Some(next)) = self.events.next(&mut self.person).now_or_never()
        {
            self.hear(web, next, admitted)?;
        }
        Ok(())
    }

    fn count(&mut self) {
        match self.relay.count() {
            Some(Due::Send(counts)) => self.unsent.push(counts.into()),
            Some(Due::Ask(id)) => self.person.ask(id, Ask::Read(Unread {}.into())),
            None => {}
        }
    }

    fn tick(&mut self, web: &Web, admitted: &mut Admitted) -> Result<(), End> {
        self.next_tick = Instant::now() + TICK;
        let permit = web.memory.repetitions.try_take(1);
        if let Some((id, ask)) = self.relay.repeat_presence(permit.is_some()) {
            if permit.is_none() {
                // Otherwise pages that tick together would do so for ever, and the same ones would find no room.
                self.next_tick -= Duration::from_millis(RandomState::new().hash_one(&id) % 3000);
            }
            self.person.backlog.await_answer(id.clone(), 0, permit);
            self.person.ask(id, ask);
        }
        self.silence += 1;
        if self.silence >= PING {
            self.unsent.push(Utf8Bytes::from_static(PING_EVENT));
        }
        self.measure(admitted)
    }

    fn measure(&self, admitted: &mut Admitted) -> Result<(), End> {
        if admitted.resize(self.relay.size()) { Ok(()) } else { Err(Some((code::GOING_AWAY, "no room"))) }
    }

    /// A page that is being closed sends its last markers, and the end of its session would drop them.
    async fn await_markers(&mut self) {
        while self.relay.awaits_markers()
            && let Some(event) = self.person.next().await
        {
            self.relay.filter(event, &Found::default());
        }
    }
}

async fn send(socket: &mut Socket, event: Utf8Bytes, parts_above: usize) -> io::Result<()> {
    if event.len() > parts_above {
        // Boxed, so that the tasks of other pages do not grow.
        Box::pin(send_parts(socket, event)).await
    } else {
        socket.send(event).await
    }
}

async fn send_parts(socket: &mut Socket, event: Utf8Bytes) -> io::Result<()> {
    let mut rest = event.as_str();
    while !rest.is_empty() {
        let (text, later) = rest.split_at(rest.floor_char_boundary(PART));
        let part = json!({ "event": "part", "text": text, "more": !later.is_empty() }).to_string();
        socket.send(part.into()).await?;
        rest = later;
    }
    Ok(())
}

/// What has become of a page's request.
enum Taken {
    Forwarded,
    /// The gateway's own answer, or an error event.
    Answered(String),
    /// The keys of `slack_manifest`, whose parsing must wait for its turn.
    Manifest(Value),
    /// A forwarded message or edit, whose additions wait for its answer.
    Posted(RequestId, Box<Posting>),
    /// The keys of `link_preview`.
    Draft(Value),
    /// The channel of `showing`.
    Showing(Option<Box<str>>),
}

/// Sends a page's request to the chat, unless the gateway answers it.
fn take(web: &Web, bearer: &str, person: &Person, relay: &mut Relay, text: &str) -> Taken {
    let decoded = decoding(|| json::ask(text).map_err(|mistake| mistake.to_string()));
    match decoded.unwrap_or_else(|bug| Err(bug.to_string())) {
        Ok((id, ask, extras)) => {
            if let Some(refusal) = deadline::refusal(&id, &ask, text) {
                return Taken::Answered(refusal);
            }
            if relay.asked(&id, &ask) {
                let bytes = size_of::<papo_protocol::wire::request::Request>()
                    + text.len()
                    + text.split(',').count() * VALUE;
                let posting = if let Ask::Do(operation) = &ask {
                    Posting::start(web, bearer, operation, Additions::read(text.as_bytes()))
                } else {
                    None
                };
                person.backlog.await_answer(id.clone(), bytes, None);
                if let Some(posting) = posting {
                    let extras = RequestExtras { expect: extras.expect, ..posting.extras() };
                    person.ask_with_extras(id.clone(), ask, extras);
                    return Taken::Posted(id, posting);
                }
                match short_lists::with_limit(&ask, text) {
                    Some(shorter) => person.ask(id, shorter),
                    None => person.ask_with_extras(id, ask, extras),
                }
            }
            Taken::Forwarded
        }
        Err(mistake) => {
            let keys = Bounds {
                keys: Some(&["request_id", "service", "text", "mentions", "manifest", "channel"]),
                ..Bounds::REQUEST
            };
            // A request that exceeds the bounds still has an id.
            let id = Bounds { keys: Some(&["request_id"]), ..Bounds::REQUEST };
            let parse = |bounds: Bounds| decoding(|| bounds.parse(text.as_bytes())).ok()?.ok();
            let request = parse(keys).or_else(|| parse(id)).unwrap_or_default();
            if request["service"] == manifest::NAME {
                return Taken::Manifest(request);
            }
            if request["service"] == "showing" {
                let channel = request["channel"].as_str().filter(|name| name.len() <= NAME_BYTES);
                return Taken::Showing(channel.map(Box::from));
            }
            if request["service"] == drafts::NAME {
                return Taken::Draft(request);
            }
            let answer = if request["service"] == "preview" {
                tree::preview(&request)
            } else if request["service"] == deadline::NAME {
                Ok(deadline::answer(&request))
            } else {
                Err(mistake)
            };
            let error = |text| {
                json!({ "event": "error", "request_id": request["request_id"], "text": text }).to_string()
            };
            Taken::Answered(answer.unwrap_or_else(error))
        }
    }
}
