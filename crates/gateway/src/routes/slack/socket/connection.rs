//! The WebSocket of one bot: envelopes and pings go out, and acknowledgements and pongs come in.
//!
//! A command is sent only after a fresh pong, because it could otherwise outlast its two minutes in the buffers of a frozen bot.

use std::collections::{BTreeMap, VecDeque};
use std::convert::Infallible;
use std::pin::pin;
use std::time::Duration;

use futures::future::{Fuse, FusedFuture};
use futures::{FutureExt, StreamExt, stream};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use papo_client::RequestId;
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};
use tungstenite::Message;
use tungstenite::protocol::CloseFrame;
use tungstenite::protocol::frame::coding::CloseCode;

use super::envelopes::{EVENT, Translation};
use super::in_flight::InFlight;
use super::interactions::Awaited;
use super::pages::{self, Context, Page, Repeated, WARM_UP};
use super::retries::Cause;
use crate::admission::websocket::{Received, WebSocket};
use crate::feed::{BotItem, EventKey, Shift, size_as_json};
use crate::memory::{Held, Lease};
use crate::routes::slack::call::Caller;

/// How often the need for a ping is checked.
const TICK: Duration = Duration::from_millis(500);
/// The longest time between two pings. slack-go reconnects after 30 s without one.
const PING: Duration = Duration::from_secs(10);
/// A bot that is silent for so long gives way to its next connection.
const SILENCE: Duration = Duration::from_secs(30);
/// How long a bot may take to answer a Close.
const CLOSING: Duration = Duration::from_secs(1);
/// The bytes after which the bot must show that it has read them. Slack's client for Python loses a burst of about 900 KB.
const BURST: usize = 256 * 1024;
/// The most commands and presses whose acknowledgement is awaited. The oldest can still be answered at their `response_url`.
const MAX_AWAITED: usize = 200;
/// The most envelopes that are repeated in one tick.
const MAX_REPEATED: usize = 50;

/// Why a connection ends.
enum End {
    /// The bot has closed it, or has stalled. After a pause, Bolt 3 reconnects by itself, and crashes if it then reads `disconnect`.
    Gone,
    /// The bot should connect anew, and then learns of any reason why it cannot.
    Refresh,
}

#[derive(Deserialize)]
struct Acknowledgement<'a> {
    envelope_id: &'a str,
    #[serde(borrow)]
    payload: Option<&'a RawValue>,
    /// Why the program could not deal with the event, if it reports results.
    failed: Option<Cause>,
}

/// Reads what follows the prefix of an envelope's id: the number of a first delivery, and the key of an event.
fn parse_id(id: &str) -> (Option<u64>, Option<EventKey>) {
    let (number, key) = id.split_once('-').unwrap_or((id, ""));
    let key = key.split_once('-').and_then(|(index, part)| index.parse().ok().zip(part.parse().ok()));
    (number.parse().ok(), key)
}

/// Events that wait for a fresh pong, which proves that the bot is awake and has read everything.
struct HeldPage {
    page: Page,
    since: Duration,
    _held: Held,
}

/// Times count from `began`, and each ping carries its own.
pub(super) struct Connection {
    socket: WebSocket<TokioIo<Upgraded>>,
    caller: Caller,
    lease: Lease,
    /// The beginning of each envelope's id.
    prefix: String,
    began: Instant,
    last_ping: Duration,
    last_heard: Duration,
    in_flight: InFlight,
    /// The bytes that were sent since a held page last got its pong.
    burst: usize,
    awaited: BTreeMap<u64, Awaited>,
    /// The times of the last commands and presses that were sent. A shift that begins after an outage reads them again.
    interactions: VecDeque<String>,
    held_page: Option<HeldPage>,
}

impl Connection {
    pub(super) fn new(
        socket: WebSocket<TokioIo<Upgraded>>,
        caller: Caller,
        lease: Lease,
        explicit_ack: bool,
    ) -> Self {
        Self {
            socket,
            caller,
            lease,
            prefix: format!("{}-", RequestId::random()),
            began: Instant::now(),
            last_ping: Duration::ZERO,
            last_heard: Duration::ZERO,
            in_flight: InFlight::new(explicit_ack),
            burst: 0,
            awaited: BTreeMap::new(),
            interactions: VecDeque::new(),
            held_page: None,
        }
    }

    pub(super) async fn serve(mut self, mut shifts: watch::Receiver<Option<Shift>>, app_id: String) {
        let mut shift = None;
        let Err(end) = self.converse(&mut shifts, &mut shift, &app_id).await;
        let reason = match end {
            End::Gone => None,
            End::Refresh => {
                let _gone = timeout(CLOSING, self.take_leave()).await;
                self.report_to(shift.as_ref());
                Some(CloseFrame { code: CloseCode::Away, reason: "come back".into() })
            }
        };
        drop(shifts);
        let _gone = timeout(CLOSING, self.socket.close(reason)).await;
    }

    async fn converse(
        &mut self,
        shifts: &mut watch::Receiver<Option<Shift>>,
        shift: &mut Option<Shift>,
        app_id: &str,
    ) -> Result<Infallible, End> {
        let mut hello = json!({
            "type": "hello",
            "num_connections": 1,
            "connection_info": { "app_id": app_id },
            "debug_info": debug_info(),
        });
        if self.in_flight.is_explicit {
            hello["explicit_ack"] = true.into();
        }
        self.send(&[hello.to_string()]).await?;
        let mut stopping = self.caller.web.stopping.clone();
        let mut stopping = pin!(async move { drop(stopping.wait_for(|stopping| *stopping).await) });
        let mut ticks = interval(TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let room = watch::Sender::new(true);
        let mut pages = stream::pending().boxed();
        let mut repeated = pin!(Fuse::terminated());
        loop {
            tokio::select! {
                message = self.socket.receive_anything() => self.hear(message.ok_or(End::Gone)?).await?,
                page = pages.next() => self.take(page.ok_or(End::Refresh)?).await?,
                changed = shifts.changed() => {
                    changed.map_err(|_| End::Refresh)?;
                    shift.clone_from(&shifts.borrow_and_update());
                    self.in_flight.clear();
                    repeated.set(Fuse::terminated());
                    if let Some(shift) = shift {
                        self.in_flight.retries.resume(&shift.retries, WARM_UP);
                    }
                    self.held_page = None;
                    pages = match shift {
                        Some(shift) => pages::read(self.caller.clone(), self.lease.clone(), shift, room.subscribe()),
                        None => stream::pending().boxed(),
                    };
                }
                page = &mut repeated => self.repeat(page).await?,
                _ = ticks.tick() => {
                    self.tick().await?;
                    let due: Vec<_> = self.in_flight.retries.due(self.began.elapsed()).take(MAX_REPEATED).collect();
                    if shift.is_some() && repeated.is_terminated() && !due.is_empty() {
                        repeated.set(pages::read_again(self.caller.clone(), due).boxed().fuse());
                    }
                }
                () = &mut stopping => return Err(End::Refresh),
            }
            self.report_to(shift.as_ref());
            let has_room = self.held_page.is_none() && self.in_flight.has_room();
            room.send_if_modified(|known| std::mem::replace(known, has_room) != has_room);
        }
    }

    fn report_to(&mut self, shift: Option<&Shift>) {
        let changed = self.in_flight.retries.take_changes();
        if let Some(shift) = shift {
            shift.advance(self.in_flight.heard(), &changed);
        }
    }

    /// Without `disconnect`, Bolt for Python takes up to a minute to return. Each last acknowledgement spares a second delivery.
    async fn take_leave(&mut self) -> Result<(), End> {
        self.held_page = None;
        let disconnect =
            json!({ "type": "disconnect", "reason": "refresh_requested", "debug_info": debug_info() });
        self.send(&[disconnect.to_string()]).await?;
        while self.in_flight.ping_due().is_some() {
            let message = self.socket.receive_anything().await.ok_or(End::Gone)?;
            self.hear(message).await?;
        }
        Ok(())
    }

    async fn tick(&mut self) -> Result<(), End> {
        let now = self.began.elapsed();
        if self.last_heard + SILENCE < now {
            return Err(End::Gone);
        }
        let is_due = self.in_flight.ping_due().is_some_and(|due| self.last_ping < due && due <= now);
        if is_due || self.last_ping + PING <= now { self.ping().await } else { Ok(()) }
    }

    async fn ping(&mut self) -> Result<(), End> {
        self.last_ping = self.began.elapsed();
        let payload = self.last_ping.as_nanos().to_string();
        timeout(SILENCE, self.socket.ping(&payload)).await.ok().and_then(Result::ok).ok_or(End::Gone)
    }

    async fn hear(&mut self, received: Received) -> Result<(), End> {
        self.last_heard = self.began.elapsed();
        match received {
            Received::Message(Message::Pong(payload)) => return self.hear_pong(&payload).await,
            Received::Message(message) => self.acknowledge(&message.into_data()),
            Received::TooLong(beginning) => self.refuse_answer(&String::from_utf8_lossy(&beginning)),
        }
        Ok(())
    }

    async fn hear_pong(&mut self, payload: &[u8]) -> Result<(), End> {
        let ping =
            str::from_utf8(payload).ok().and_then(|nanos| nanos.parse().ok()).map(Duration::from_nanos);
        let Some(ping) = ping.filter(|ping| *ping <= self.last_ping) else { return Ok(()) };
        self.in_flight.pong(ping);
        match self.held_page.take_if(|held| held.since <= ping) {
            // What has waited for long may be erased by now, and is read again.
            Some(held) if held.since + PING < self.last_heard => Err(End::Gone),
            Some(held) => {
                self.burst = 0;
                self.deliver(held.page).await
            }
            None => Ok(()),
        }
    }

    /// Ignores whatever is not the acknowledgement of an envelope, as Slack does.
    fn acknowledge(&mut self, text: &[u8]) {
        let Ok(Acknowledgement { envelope_id, payload, failed }) = serde_json::from_slice(text) else {
            return;
        };
        let Some(id) = envelope_id.strip_prefix(&self.prefix) else { return };
        if let Some(awaited) = self.settle(id, failed) {
            let answer = payload.map(|payload| payload.get().to_owned());
            self.answer(text.len(), awaited.acknowledged(self.caller.clone(), answer));
        }
    }

    /// An acknowledgement that is too long still counts. Otherwise the command would come again, run again, and fail again.
    fn refuse_answer(&mut self, beginning: &str) {
        let Some((_, rest)) = beginning.split_once(&self.prefix) else { return };
        let Some((id, _)) = rest.split_once('"') else { return };
        if let Some(awaited) = self.settle(id, None) {
            self.answer(0, awaited.too_long(self.caller.clone()));
        }
    }

    /// Ends the flight of an envelope, and returns what waits for its answer.
    fn settle(&mut self, id: &str, failed: Option<Cause>) -> Option<Awaited> {
        let (number, key) = parse_id(id);
        let retries = &mut self.in_flight.retries;
        match (key, failed) {
            (Some(key), None) => retries.end(key),
            (Some(key), Some(cause)) if number.is_some() => retries.add(key, cause, self.last_heard),
            (Some(key), Some(cause)) => retries.fail(key, cause, self.last_heard),
            (None, _) => {}
        }
        let number = number?;
        self.in_flight.acknowledge(number);
        self.awaited.remove(&number)
    }

    fn answer(&self, bytes: usize, answering: impl Future<Output = ()> + Send + 'static) {
        let kept = (self.lease.hold(bytes), self.caller.web.limits.delay_exit());
        tokio::spawn(async move {
            answering.await;
            drop(kept);
        });
    }

    async fn take(&mut self, page: Page) -> Result<(), End> {
        // In the buffers of a frozen bot, a command would outlast its deadline.
        if page.items.iter().any(|item| item.deadline.is_some()) {
            self.hold(page).await
        } else {
            self.deliver(page).await
        }
    }

    async fn hold(&mut self, page: Page) -> Result<(), End> {
        let bytes = page.items.iter().map(|item| size_as_json(&item.event)).sum();
        self.held_page = Some(HeldPage { page, since: self.began.elapsed(), _held: self.lease.hold(bytes) });
        self.ping().await
    }

    /// The envelopes of one index stay together, because the position passes it with the last of them.
    async fn deliver(&mut self, mut page: Page) -> Result<(), End> {
        let mut texts = Vec::new();
        let mut last = 0;
        while let Some(item) = page.items.pop_front_if(|item| self.burst < BURST || item.event.index == last)
        {
            last = item.event.index;
            if !item.is_late() && !self.interactions.contains(&item.event.timestamp) {
                let envelopes = self.envelopes(&item, &page.context);
                self.burst += envelopes.iter().map(String::len).sum::<usize>();
                texts.extend(envelopes);
            }
        }
        self.send(&texts).await?;
        if !page.items.is_empty() {
            return self.hold(page).await;
        }
        self.in_flight.pass(page.end);
        Ok(())
    }

    /// Returns the envelopes of an event, which are in flight from now on.
    fn envelopes(&mut self, item: &BotItem, context: &Context) -> Vec<String> {
        self.in_flight.retries.is_persistent = context.is_subscribed || self.in_flight.is_explicit;
        let index = item.event.index;
        let now = self.began.elapsed();
        let translation = Translation { event: &item.event, names: &context.names, root: &self.caller.root };
        let Some((kind, payload, awaited)) = translation.interaction(&self.caller, item) else {
            let wrap = |(part, payload)| {
                let number = self.in_flight.add(index, Some(part), now);
                envelope(&format!("{}{number}-{index}-{part}", self.prefix), EVENT, payload).to_string()
            };
            return translation.payloads(context).into_iter().map(wrap).collect();
        };
        let number = self.in_flight.add(index, None, now);
        let mut envelope = envelope(&format!("{}{number}", self.prefix), kind, payload);
        envelope["accepts_response_payload"] = awaited.takes_answer().into();
        if self.in_flight.is_explicit {
            let left = item.deadline.map(|deadline| deadline.saturating_duration_since(Instant::now()));
            envelope["interaction"] = index.into();
            envelope["expires_in_ms"] = json!(left.map(|left| left.as_millis()));
        }
        self.awaited.insert(number, awaited);
        self.interactions.push_front(item.event.timestamp.clone());
        self.interactions.truncate(MAX_AWAITED);
        if self.awaited.len() > MAX_AWAITED {
            self.awaited.pop_first();
        }
        vec![envelope.to_string()]
    }

    /// What could not be read or does not fit into a burst stays due.
    async fn repeat(&mut self, page: Option<Repeated>) -> Result<(), End> {
        let Some(Repeated { keys, events, context }) = page else { return Ok(()) };
        let mut payloads = BTreeMap::new();
        for event in &events {
            let parts =
                Translation { event, names: &context.names, root: &self.caller.root }.payloads(&context);
            payloads.extend(parts.into_iter().map(|(part, payload)| ((event.index, part), payload)));
        }
        let retries = &mut self.in_flight.retries;
        retries.is_persistent = context.is_subscribed || self.in_flight.is_explicit;
        let mut texts = Vec::new();
        for key @ (index, part) in keys {
            let Some((payload, (attempt, cause))) = payloads.remove(&key).zip(retries.attempt(key)) else {
                retries.end(key);
                continue;
            };
            if !self.in_flight.is_explicit {
                retries.fail(key, Cause::Timeout, self.began.elapsed());
            }
            let mut envelope =
                envelope(&format!("{}retry{attempt}-{index}-{part}", self.prefix), EVENT, payload);
            envelope["retry_attempt"] = attempt.into();
            envelope["retry_reason"] = json!(cause);
            texts.push(envelope.to_string());
            if texts.iter().map(String::len).sum::<usize>() > BURST {
                break;
            }
        }
        drop((payloads, events));
        self.send(&texts).await
    }

    async fn send(&mut self, texts: &[String]) -> Result<(), End> {
        let _held = self.lease.hold(texts.iter().map(String::len).sum());
        timeout(SILENCE, self.socket.send_all(texts)).await.ok().and_then(Result::ok).ok_or(End::Gone)
    }
}

/// slack-morphism cannot parse a frame without `host`. The machine's name is none of a bot's business.
fn debug_info() -> Value {
    json!({ "host": "papo" })
}

/// Some programs discard retries, so a backlog must not look like one.
fn envelope(id: &str, kind: &str, payload: Value) -> Value {
    let mut envelope = json!({
        "envelope_id": id,
        "type": kind,
        "accepts_response_payload": false,
        "retry_attempt": 0,
        "retry_reason": "",
    });
    envelope["payload"] = payload;
    envelope
}
