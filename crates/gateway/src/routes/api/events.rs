//! `GET /api/v1/events`: everything that an account receives, as Server-Sent Events.

use std::collections::{HashMap, VecDeque};
use std::convert::Infallible;
use std::time::Duration;

use axum::extract::Query;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Uri};
use axum::response::sse::{self, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use axum_server::ConnectionShutdown;
use papo_client::{Failure, Reason, json};
use papo_protocol::clock::WallTime;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::EventSource;
use super::sending::add_url;
use crate::admission::problems::Problem;
use crate::admission::visit::{Visit, Visitor};
use crate::feed::position::{Position, wall_time};
use crate::feed::{BotItem, Form, Item, LogReader};
use crate::memory::{Admitted, Permit};
use crate::routes::credentials::{bearer, prove};
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::slack::ResponseTicket;
use crate::routes::{Web, status};

const LAST_EVENT_ID: &str = "last-event-id";

/// The longest time between two comments.
const QUIET: Duration = Duration::from_secs(10);
/// How long clients wait before they reconnect.
const AGAIN: Duration = Duration::from_secs(1);

/// One stream.
struct Stream {
    web: Web,
    bearer: String,
    reader: LogReader,
    language: Language,
    /// The address of the page.
    root: String,
    stopping: watch::Receiver<bool>,
    _place: Permit,
    _admitted: Admitted,
    /// Each with the deadline of a command or a press.
    unsent: VecDeque<(sse::Event, Option<Instant>)>,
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
    let (admitted, lease) = web.memory.admit_stream(visitor.home).ok_or_else(|| {
        web.problems.report(Problem::GatewayFull, headers);
        Refused::gateway_full()
    })?;
    if let Some(connection) = head.extensions.get::<ConnectionShutdown>() {
        lease.close_when_revoked(connection.clone());
    }
    let form = if has_whole_messages { Form::WholeMessages } else { Form::Records };
    let mut reader = match LogReader::open(&web.feed, bearer, lease, last, (now.index, now.time), form).await
    {
        Err(failure) if failure.reason == Reason::InvalidSession => return Err(Refused::invalid_bearer()),
        reader => reader?,
    };
    let place = web.limits.admit_stream(reader.user())?;
    if let Some(waiting) = last.filter(|last| last.is_waiting()) {
        reader.go_back_to(chat_time(web, bearer, waiting.at).await?).await?;
    }
    let position = reader.position();
    let ready = json!({ "service": "ready", "user": reader.user() });
    let mut stream = Stream {
        web: web.clone(),
        bearer: bearer.to_owned(),
        reader,
        language: Language::of(headers),
        root: Visit::new(web.exposure, headers, &head.uri).root(),
        stopping: web.stopping.clone(),
        _place: place,
        _admitted: admitted,
        unsent: [(event(position, "ready", &ready).retry(AGAIN), None)].into(),
    };
    if last.is_some_and(|last| !last.is_waiting() && last.cluster != position.cluster) {
        stream.unsent.push_back((stream.encode(position, Item::Restored), None));
    }
    let events = futures::stream::unfold(stream, async |mut stream| {
        Some((Ok::<_, Infallible>(stream.next().await?), stream))
    });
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

/// Converts a time of the gateway to the chat's.
async fn chat_time(web: &Web, bearer: &str, time: WallTime) -> Result<WallTime, Refused> {
    let asked = wall_time();
    let now = prove(&web.people, bearer, None).await?.time;
    // The clocks differ only by what the duration of that request does not explain.
    Ok(time.shifted(now.nanos_after(now.max(asked).min(wall_time()))))
}

impl Stream {
    /// Waits for the next event. Returns `None` when the stream ends.
    async fn next(&mut self) -> Option<sse::Event> {
        loop {
            while let Some((event, deadline)) = self.unsent.pop_front() {
                if deadline.is_none_or(|deadline| Instant::now() < deadline) {
                    return Some(event);
                }
            }
            let items = tokio::select! {
                biased;
                () = async { drop(self.stopping.wait_for(|stopping| *stopping).await) } => return None,
                items = self.reader.next() => items?,
            };
            for (position, item) in items {
                let deadline = if let Item::Bot(item) = &item { item.deadline } else { None };
                self.unsent.push_back((self.encode(position, item), deadline));
            }
        }
    }

    /// A command or a press, with the keys of its request.
    fn interaction(&self, item: &BotItem) -> Value {
        let mut data = json!(item.event);
        data["response_url"] =
            ResponseTicket::new(&self.bearer, false, item).address(&self.web, &self.root).into();
        if let Some(message) = &item.event.about {
            data["target"] = message.index.into();
        }
        if let Some(control) = &item.event.control {
            data["action_id"] = control.action_id.as_str().into();
            if let Some(value) =
                control.options.first().map(|option| &option.value).or(control.value.as_ref())
            {
                data["value"] = value.as_str().into();
            }
        }
        data
    }

    fn encode(&self, position: Position, item: Item) -> sse::Event {
        match item {
            Item::Record(record, changes) => {
                let name = if json::is_message(&record) { "message" } else { record.operation.wire_name() };
                let mut data = papo_protocol::wire::json::record(&record);
                add_url(&mut data, &self.root);
                if let Some(changes) = changes {
                    changes.add_to(&mut data);
                }
                event(position, name, &data)
            }
            Item::Signal(signal) => event(position, json::signal_name(&signal), &json!(signal)),
            Item::Bot(item) => {
                let data = self.interaction(&item);
                event(position, data["service"].as_str().unwrap_or_default(), &data)
            }
            Item::Restored => {
                event(position, "restored", &json!({ "service": "restored", "upto": position.index }))
            }
            Item::Closed => {
                let failure = Refused::invalid_bearer().failure;
                let reason = failure.reason.as_str();
                let description = self.language.explain(&failure);
                let closed = json!({ "service": "closed", "reason": reason, "description": description });
                event(position, "closed", &closed)
            }
        }
    }
}

/// Every event has an id, so that a client need only keep the last one.
fn event(position: Position, name: &str, data: &Value) -> sse::Event {
    sse::Event::default().id(position.to_string()).event(name).data(data.to_string())
}
