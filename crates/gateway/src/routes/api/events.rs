//! `GET /api/v1/events`: everything that an account receives, as Server-Sent Events.
//!
//! Records come from `sync`, whose pages are in the order of the log across all conversations. So one index says what a client has
//! ([`Position`]), and a backlog of any length is read only as fast as the client takes it. A session of the account passes on
//! signals, and says when there is something to read.

use std::collections::{BTreeSet, HashMap, VecDeque};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::Query;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Uri};
use axum::response::sse::{self, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use axum_server::ConnectionShutdown;
use papo_client::query::{Lookup, LookupReply, PAGE_ITEMS, QueryReply, Unread};
use papo_client::{
    Answer, Ask, ConversationName, Event, Failure, Reason, Record, RequestId, RequestOutcome, Saved, Signal,
    json,
};
use papo_core::clock::WallTime;
use papo_core::log::Index;
use papo_wire::reply::{Reply, SyncPage};
use papo_wire::request::{Body, Request};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until};

use super::EventSource;
use super::sending::add_url;
use crate::admission::problems::Problem;
use crate::admission::visit::{Visit, Visitor};
use crate::feed::changes::Changes;
use crate::feed::people::Person;
use crate::feed::position::{Position, digest, wall_time};
use crate::memory::sessions::Admitted;
use crate::routes::credentials::{bearer, prove};
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::{Web, status};

const LAST_EVENT_ID: &str = "last-event-id";

/// The longest time between two comments, and between two reads, each of which also checks the bearer.
const QUIET: Duration = Duration::from_secs(10);
/// The shortest time between two reads. In a busy channel, each brings many messages.
const BUSY: Duration = Duration::from_millis(20);
/// The time before a read is repeated. Clients wait as long before they reconnect.
const AGAIN: Duration = Duration::from_secs(1);

/// The most records of one read with whole messages. Each may bring two of them, so the queue of a slow client holds fewer.
const WHOLE_ITEMS: usize = Lookup::MAX_TARGETS / 2;

/// So many bytes of unread events are part of what every stream may take.
const FREE_BACKLOG: usize = 16 * 1024;

/// One stream.
struct Feed {
    web: Web,
    bearer: String,
    language: Language,
    /// The address of the page.
    root: String,
    has_whole_messages: bool,
    person: Person,
    _place: Arc<()>,
    _admitted: Admitted,
    position: Position,
    /// The highest index that the next read must reflect.
    seen: Index,
    /// The last record that the session has received.
    noticed: Index,
    /// The index at which the account joined each channel, as far as that was needed.
    joined: HashMap<String, Index>,
    unsent: VecDeque<sse::Event>,
    /// When the last read ended; `None` before the first.
    read: Option<Instant>,
    /// When the next read is due.
    due: Instant,
    /// The bearer may have been revoked, which a servidor that lags behind does not know at once.
    is_suspect: bool,
    has_ended: bool,
}

pub(super) async fn open(web: &Web, visitor: Visitor, head: &Parts) -> Result<Response, Refused> {
    let again = Instant::now() + AGAIN;
    let refused = match begin(web, visitor, head).await {
        Ok(stream) => return Ok(stream),
        // The index was the gateway's own, so the client has nothing to correct.
        Err(refused) if refused.failure.reason == Reason::Ahead => {
            Failure::new(None, Reason::Unavailable).into()
        }
        Err(refused) => refused,
    };
    // It gets a stream that ends, and a program that pauses only after errors would be back at once.
    if status::is_passing(refused.status) && EventSource::has_sent(&head.headers) {
        sleep_until(again).await;
    }
    Err(refused)
}

async fn begin(web: &Web, visitor: Visitor, head: &Parts) -> Result<Response, Refused> {
    let (headers, arrival) = (&head.headers, Position::waiting());
    let bearer = bearer(headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    let last = last_position(headers);
    let now = prove(&web.people, bearer, None).await?;
    let (last, has_whole_messages) = (last?, wants_whole_messages(&head.uri)?);
    // After an outage, writes that came later than this request may be served before it.
    let has_waited = EventSource::has_sent(headers) && arrival.at.plus(AGAIN) < wall_time();
    let last = last.or(has_waited.then_some(arrival));
    let admitted = web.admission.admit_stream().ok_or_else(|| {
        web.problems.report(Problem::GatewayFull, headers);
        Refused::gateway_full()
    })?;
    let mut person = web.people.join(false);
    if let Some(connection) = head.extensions.get::<ConnectionShutdown>() {
        let unread = web.admission.budget.lease(visitor.home);
        unread.close_when_revoked(connection.clone());
        person.backlog.watch(move |bytes| {
            unread.set(bytes.saturating_sub(FREE_BACKLOG));
            unread.is_scarce()
        });
    }
    let (user, cluster, logged_in) = log_in(&mut person, bearer).await?;
    let own = last.filter(|last| last.cluster == cluster);
    let position = own.unwrap_or(Position { index: now.index, at: now.time, cluster });
    let mut feed = Feed {
        web: web.clone(),
        bearer: bearer.to_owned(),
        language: Language::of(headers),
        root: Visit::new(web.exposure, headers, &head.uri).root(),
        has_whole_messages,
        person,
        _place: web.streams.take_place(&user)?,
        _admitted: admitted,
        position,
        seen: logged_in.max(position.index),
        noticed: 0,
        joined: HashMap::new(),
        unsent: VecDeque::new(),
        read: None,
        due: Instant::now(),
        is_suspect: false,
        has_ended: false,
    };
    let waiting = last.filter(|last| last.is_waiting());
    if let Some(waiting) = waiting {
        feed.go_back_to(waiting.at).await?;
    }
    let ready = json!({ "service": "ready", "user": user });
    feed.unsent.push_back(feed.event("ready", &ready).retry(AGAIN));
    if own != last && waiting.is_none() {
        feed.push_restored();
    }
    let events =
        futures::stream::unfold(feed, async |mut feed| Some((Ok::<_, Infallible>(feed.next().await?), feed)));
    // Otherwise nginx would collect events, and a proxy that compresses would too.
    let unbuffered = [("x-accel-buffering", "no"), ("cache-control", "no-store, no-transform")];
    Ok((unbuffered, Sse::new(events).keep_alive(KeepAlive::new().interval(QUIET))).into_response())
}

pub(super) fn last_event_id(headers: &HeaderMap) -> Option<&HeaderValue> {
    headers.get(LAST_EVENT_ID).filter(|id| !id.is_empty())
}

fn last_position(headers: &HeaderMap) -> Result<Option<Position>, Refused> {
    let Some(id) = last_event_id(headers) else { return Ok(None) };
    id.to_str().ok().and_then(Position::parse).map(Some).ok_or_else(|| {
        Refused::new(
            Reason::BadRequest,
            "Last-Event-ID is not the id of an event. Send the whole id, or none to begin with new events.",
            "Last-Event-ID não é o id de um evento. Envie o id inteiro, ou nenhum para começar com os eventos novos.",
        )
    })
}

fn wants_whole_messages(uri: &Uri) -> Result<bool, Refused> {
    let Query(keys) = Query::<HashMap<String, String>>::try_from_uri(uri).unwrap_or_default();
    match keys.get("whole_messages").map(String::as_str) {
        None | Some("false" | "0") => Ok(false),
        Some("true" | "1" | "") => Ok(true),
        Some(_) => Err(Refused::new(
            Reason::BadRequest,
            "whole_messages must be true or false.",
            "whole_messages deve ser true ou false.",
        )),
    }
}

/// Returns the account's name, the digest of the cluster's id, and the index after which the session notices records.
async fn log_in(person: &mut Person, bearer: &str) -> Result<(String, u32, Index), Refused> {
    let saved = Some(Saved { token: bearer.to_owned(), ..Saved::default() });
    let login = Ask::Login { user: String::new(), saved, password: None, invitation: None, register: false };
    match person.settle(RequestId::random(), login).await.map(|answered| (answered.outcome, answered.index)) {
        Some((RequestOutcome::Stored(Answer::Done(_, done)), index)) => {
            Ok((done.user.unwrap_or_default(), digest(&done.cluster.unwrap_or_default()), index))
        }
        Some((RequestOutcome::Refused(_), _)) => Err(Refused::invalid_bearer()),
        _ => Err(Failure::new(None, Reason::Unavailable).into()),
    }
}

impl Feed {
    /// Moves the position to before the first record since a time of the gateway.
    async fn go_back_to(&mut self, time: WallTime) -> Result<(), Refused> {
        let asked = wall_time();
        let now = prove(&self.web.people, &self.bearer, None).await?.time;
        // The clocks differ only by what the duration of that request does not explain.
        let time = time.shifted(now.nanos_after(now.max(asked).min(wall_time())));
        let lookup = Lookup { before: Some(time.as_micros()), ..Lookup::default() };
        let last = match self.call(Body::read(lookup)).await.answer {
            Ok(Answer::Read(QueryReply::Lookup(reply))) => reply.last_before,
            _ => None,
        };
        self.position.index = last.ok_or_else(|| Failure::new(None, Reason::Unavailable))?;
        Ok(())
    }

    /// Waits for the next event. Returns `None` when the stream ends.
    async fn next(&mut self) -> Option<sse::Event> {
        while self.unsent.is_empty() && !self.has_ended {
            let mut stopping = self.web.stopping.clone();
            tokio::select! {
                biased;
                () = async { drop(stopping.wait_for(|stopping| *stopping).await) } => return None,
                () = self.advance() => {}
            }
        }
        self.unsent.pop_front()
    }

    async fn advance(&mut self) {
        let event = tokio::select! {
            biased;
            event = self.person.next() => Some(event),
            () = sleep_until(self.due) => None,
        };
        match event {
            Some(Some(event)) => self.notice(event),
            // The client is too slow for the session's queue. It loses no record if it resumes.
            Some(None) => self.has_ended = true,
            None => self.read().await,
        }
    }

    fn notice(&mut self, event: Event) {
        match event {
            Event::Message(shown) if shown.record.index <= self.position.index => return,
            Event::Message(shown) => self.noticed = self.noticed.max(shown.record.index),
            Event::Signal(signal) => {
                self.unsent.push_back(self.event(json::signal_name(&signal), &json!(signal)));
                if !matches!(signal, Signal::Person { .. }) {
                    return;
                }
                self.is_suspect = true;
            }
            Event::SessionRejected(_) => return self.close(),
            _ => {}
        }
        self.due = self.due.min(self.read.map_or(self.due, |read| read + BUSY));
    }

    /// Reads the next page, and decides when to read again.
    async fn read(&mut self) {
        // Rounded up, because replies carry the time less precisely than the log.
        let at = self.position.at.plus(Duration::from_millis(1));
        let limit = if self.has_whole_messages { WHOLE_ITEMS } else { PAGE_ITEMS };
        let reply = self.call(Body::sync(self.position.index, Some(at), limit)).await;
        let pause = match reply.answer {
            // The cluster's id may have changed too. The client's next request finds out.
            Ok(Answer::Sync(page)) if page.restored.is_some() && self.read.is_some() => {
                self.has_ended = true;
                return;
            }
            Ok(Answer::Sync(page)) => self.take(page, reply.time).await,
            Err(failure) if failure.reason == Reason::Ahead => {
                (self.seen, self.noticed) = (0, 0);
                None
            }
            Err(failure) if !failure.reason.is_worth_a_retry() => return self.close(),
            _ => None,
        };
        self.read = pause.map(|_| Instant::now()).or(self.read);
        self.due = Instant::now() + pause.unwrap_or(AGAIN);
    }

    /// Queues the records of a page. Returns the time until the next read, or `None` if this one must be repeated.
    async fn take(&mut self, page: SyncPage, at: WallTime) -> Option<Duration> {
        self.joined.retain(|name, _| page.channels.iter().any(|channel| channel.of.name() == name));
        let records = || page.messages.iter().map(|message| &message.record);
        if records().any(|record| self.joined_at(record).is_none()) {
            self.learn_joins(&page).await?;
        }
        let lookups = if self.has_whole_messages { self.look_up(&page).await? } else { Vec::new() };
        let reply_for = |index| {
            let has_it =
                |reply: &&LookupReply| reply.message(index).is_some() || reply.removal(index).is_some();
            lookups.iter().find(has_it)
        };
        self.position.at = at;
        if let Some(index) = page.restored {
            (self.position.index, self.seen) = (index, 0);
            self.push_restored();
        }
        for record in records() {
            self.position.index = record.index;
            if self.joined_at(record).is_none_or(|joined| joined <= record.index) {
                let name = if json::is_message(record) { "message" } else { record.operation.wire_name() };
                let mut data = papo_wire::json::record(record);
                add_url(&mut data, &self.root);
                if self.has_whole_messages {
                    Changes::of(record, Index::MAX, reply_for).add_to(&mut data);
                }
                self.unsent.push_back(self.event(name, &data));
            }
        }
        self.position.index = self.position.index.max(page.upto);
        Some(if page.more || page.upto < self.noticed {
            if page.messages.is_empty() { BUSY } else { Duration::ZERO }
        } else if std::mem::take(&mut self.is_suspect) {
            AGAIN
        } else {
            QUIET
        })
    }

    /// The index from which on the account receives the record's conversation, if that is known.
    fn joined_at(&self, record: &Record) -> Option<Index> {
        match record.conversation() {
            Some(ConversationName::Channel(channel)) => self.joined.get(&channel).copied(),
            _ => Some(0),
        }
    }

    /// `sync` also returns what a channel had before the account joined it. A bot must not take that for new commands.
    async fn learn_joins(&mut self, page: &SyncPage) -> Option<()> {
        self.seen = self.seen.max(page.upto);
        let conversations = match self.call(Body::read(Unread {})).await.answer {
            Ok(Answer::Read(QueryReply::Unread(counts))) => counts.conversations,
            Err(failure) if failure.reason.is_worth_a_retry() => return None,
            _ => Vec::new(),
        };
        let known: HashMap<_, _> =
            conversations.into_iter().filter_map(|it| Some((it.channel?, it.joined))).collect();
        for channel in page.channels.iter().map(|channel| channel.of.name()) {
            self.joined.entry(channel.to_owned()).or_insert_with(|| known.get(channel).copied().unwrap_or(0));
        }
        Some(())
    }

    /// Reads the messages that the records of a page have changed. Returns `None` if the page must be read again.
    async fn look_up(&mut self, page: &SyncPage) -> Option<Vec<LookupReply>> {
        self.seen = self.seen.max(page.upto);
        let changed = page.messages.iter().flat_map(|message| message.record.changed_messages());
        let (mut wanted, mut replies) = (Vec::from_iter(BTreeSet::from_iter(changed)), Vec::new());
        while !wanted.is_empty() {
            let targets = wanted.split_off(wanted.len().saturating_sub(Lookup::MAX_TARGETS));
            let Ok(Answer::Read(QueryReply::Lookup(reply))) =
                self.call(Body::read(Lookup::of(targets))).await.answer
            else {
                return None;
            };
            wanted.extend(&reply.rest);
            replies.push(*reply);
        }
        Some(replies)
    }

    async fn call(&self, body: Body) -> Reply {
        let _turn = self.web.streams.reading.acquire().await;
        let seen = self.seen.max(self.noticed);
        let request = Request { session: Some(self.bearer.clone()), seen, ..Request::new(body) };
        self.web.people.call(request).await
    }

    fn push_restored(&mut self) {
        let restored = json!({ "service": "restored", "upto": self.position.index });
        self.unsent.push_back(self.event("restored", &restored));
    }

    /// Ends the stream, because its bearer is no longer valid.
    fn close(&mut self) {
        let failure = Refused::invalid_bearer().failure;
        let (reason, description) = (failure.reason.as_str(), self.language.explain(&failure));
        let closed = json!({ "service": "closed", "reason": reason, "description": description });
        self.unsent.push_back(self.event("closed", &closed));
        self.has_ended = true;
    }

    /// Every event has an id, so that a client need only keep the last one.
    fn event(&self, name: &str, data: &Value) -> sse::Event {
        sse::Event::default().id(self.position.to_string()).event(name).data(data.to_string())
    }
}
