//! The connected people, and the distribution of events to them.
//!
//! All connections share one client: one thread, one socket per broker, one subscription per topic. Each connection is
//! a [`Person`]. Dropping it closes its session.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use papo_client::{
    Answered, Ask, Client, ClientSettings, Event, Events, Handle, RequestId, SessionId, SessionOptions,
    StartError, Timing,
};
use papo_core::clock::{Lamport, WallTime};
use papo_service::Metrics;
use papo_transport::ZmqContext;
use papo_wire::reply::{Failure, Reason, Reply};
use papo_wire::request::Request;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;
use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio::sync::oneshot;

use crate::backlog::{Backlog, Held};

/// The number of events queued for one connection. A client that falls behind further is disconnected, and fetches the
/// rest when it reconnects.
const QUEUE: usize = 4096;

/// Long intervals, since there are many sessions. The next message of a topic, or its tip, reveals missed messages earlier.
const TIMING: Timing = Timing {
    retry: Duration::from_millis(800),
    deadline: Duration::from_secs(15),
    lost: Duration::from_secs(3),
    quiet: Duration::from_secs(20),
    busy: Duration::from_secs(300),
};

/// How long a call is retried. Programs that send alerts wait little longer.
const CALL: Duration = Duration::from_secs(9);

/// Where the events of one session go.
type Queue = (Sender<(Event, Option<Held>)>, Arc<Backlog>);

/// Opens sessions. Clones share everything.
#[derive(Clone, Debug)]
pub struct People {
    client: Handle,
    present: Arc<Mutex<HashMap<SessionId, Queue>>>,
    connected: Gauge,
}

/// The session of one connection.
#[derive(Debug)]
pub struct Person {
    session: SessionId,
    events: Receiver<(Event, Option<Held>)>,
    pub(crate) backlog: Arc<Backlog>,
    people: People,
}

impl People {
    /// Starts the shared client.
    ///
    /// # Errors
    /// Fails if the system has no sockets or threads left.
    pub fn start(context: &ZmqContext, chat: &ClientSettings, metrics: &Metrics) -> Result<Self, StartError> {
        let (client, events) = Client::start(context, chat)?;
        let people = Self {
            client,
            present: Arc::default(),
            connected: metrics.gauge("sessions", "Sessions of people who are connected"),
        };
        let too_slow = metrics.counter("too_slow", "People disconnected because they read too slowly");
        let present = Arc::clone(&people.present);
        thread::Builder::new()
            .name("events".to_owned())
            .spawn(move || distribute(&events, &present, &too_slow))?;
        Ok(people)
    }

    /// Opens a session. With `progress` it also reports its positions.
    pub fn join(&self, progress: bool) -> Person {
        let (sender, events) = channel(QUEUE);
        let options = SessionOptions { timing: TIMING, progress, from_now: true };
        // Locked before the session is opened, so that its first events find it.
        let mut present = lock(&self.present);
        let session = self.client.open(options);
        let backlog = Arc::default();
        present.insert(session, (sender, Arc::clone(&backlog)));
        self.connected.inc();
        Person { session, events, backlog, people: self.clone() }
    }

    /// Sends a request with its own credentials, without a login. It is retried through an election, and takes effect once.
    pub fn call(&self, request: Request) -> impl Future<Output = Reply> + use<> {
        call(&self.client, request)
    }
}

/// Like [`People::call`], with any client. The request is sent at once, whether or not its reply is awaited.
pub(crate) fn call(client: &Handle, request: Request) -> impl Future<Output = Reply> + use<> {
    let (service, (sender, reply)) = (request.service(), oneshot::channel());
    client.call(request, CALL, move |reply| drop(sender.send(reply)));
    async move {
        reply.await.unwrap_or_else(|_| {
            let reason = if service.is_write() { Reason::Unknown } else { Reason::Unavailable };
            let answer = Err(Failure::new(service, reason));
            Reply { time: WallTime::UNIX_EPOCH, clock: Lamport::default(), index: 0, answer }
        })
    }
}

impl Person {
    /// Sends a request under this id. The result arrives as an [`Event::Answered`].
    pub fn ask(&self, id: RequestId, ask: Ask) {
        self.people.client.ask_as(self.session, id, ask, None);
    }

    /// Waits for the next event. Returns `None` if the connection was too slow and its queue overflowed.
    pub async fn next(&mut self) -> Option<Event> {
        self.next_held().await.map(|(event, _)| event)
    }

    /// The same, with the event's part of the backlog.
    pub(crate) async fn next_held(&mut self) -> Option<(Event, Option<Held>)> {
        self.events.recv().await
    }

    /// The same, if an event is waiting.
    pub(crate) fn next_now(&mut self) -> Option<(Event, Option<Held>)> {
        self.events.try_recv().ok()
    }

    /// Sends a request and waits for its result. Drops all other events until then.
    pub async fn settle(&mut self, id: RequestId, ask: Ask) -> Option<Answered> {
        self.ask(id.clone(), ask);
        loop {
            match self.next().await? {
                Event::Answered(answered) if answered.request == id => return Some(answered),
                _ => {}
            }
        }
    }
}

impl Drop for Person {
    fn drop(&mut self) {
        self.people.client.close(self.session);
        lock(&self.people.present).remove(&self.session);
        self.people.connected.dec();
    }
}

/// Forwards each event to its session's connection.
fn distribute(events: &Events, present: &Mutex<HashMap<SessionId, Queue>>, too_slow: &Counter) {
    while let Some(first) = events.next() {
        let mut present = lock(present);
        let more = std::iter::from_fn(|| events.next_now().ok()).take(QUEUE);
        for (session, event) in std::iter::once(first).chain(more) {
            let is_full = present.get(&session).is_some_and(|(queue, backlog)| {
                let held = backlog.hold(&event);
                queue.try_send((event, held)).is_err()
            });
            if is_full && present.remove(&session).is_some() {
                too_slow.inc();
            }
        }
    }
}

fn lock<T>(present: &Mutex<T>) -> MutexGuard<'_, T> {
    present.lock().unwrap_or_else(PoisonError::into_inner)
}
