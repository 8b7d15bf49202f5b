//! The connected people, and the distribution of events to them.
//!
//! All connections share one client: one thread, one socket per broker, one subscription per topic. Each connection is
//! a [`Person`]. Dropping it closes its session.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::FutureExt;
use papo_client::{
    Answer, Answered, Ask, Client, ClientSettings, Event, Handle, RequestId, RequestOutcome, Service,
    SessionId, SessionOptions, StartError, Timing,
};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::wire::reply::{Failure, Reason, Reply};
use papo_protocol::wire::request::{Body, Request, RequestExtras};
use papo_service::Metrics;
use papo_transport::ZmqContext;
use prometheus_client::metrics::gauge::Gauge;
use tokio::runtime;
use tokio::sync::oneshot;

use super::backlog::Backlog;
use super::distribution::{Backlogs, Distribution};
use super::handover::{self, WebThread};
use super::version::KnownVersion;
use super::wakes::Wakes;
use crate::memory::{Held, Lease};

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

/// Opens sessions. Clones share everything.
#[derive(Clone, Debug)]
pub struct People {
    client: Handle,
    /// The same client, for other threads. It is woken at once, even if the web server is stuck.
    pub(crate) direct_client: Handle,
    web: WebThread,
    pub(super) wakes: Wakes,
    present: Backlogs,
    connected: Gauge,
    version: KnownVersion,
}

/// The session of one connection.
#[derive(Debug)]
pub struct Person {
    session: SessionId,
    pub(crate) backlog: Arc<Backlog>,
    pub(super) people: People,
}

impl People {
    /// Starts the shared client, for connections that `runtime` serves.
    ///
    /// # Errors
    /// Fails if the system has no sockets or threads left.
    pub fn start(
        context: &ZmqContext,
        chat: &ClientSettings,
        metrics: &Metrics,
        runtime: &runtime::Handle,
    ) -> Result<Self, StartError> {
        let connected = metrics.gauge("sessions", "Open tabs of the web app");
        let too_slow =
            metrics.counter("too_slow", "Tabs disconnected for reading too slowly. They lose nothing");
        let (present, web) = (Backlogs::default(), WebThread::start(runtime));
        let wakes = Wakes::start(runtime);
        let mut distribution = Distribution::new(Arc::clone(&present), too_slow, wakes.clone());
        let version = KnownVersion::default();
        let heard = version.clone();
        let client = Client::start_with(context, chat, move |session, event| {
            if let Event::Answered(Answered { outcome, .. }) = &event {
                match outcome {
                    RequestOutcome::Stored(answer) => heard.note_answer(answer),
                    RequestOutcome::Refused(failure)
                    | RequestOutcome::Unknown(failure)
                    | RequestOutcome::Failed(failure) => heard.note_failure(failure),
                }
            }
            distribution.deliver(session, event);
        })?;
        let direct_client = client.clone();
        let client = client.map_waker(|waker| handover::deferred(waker, runtime));
        Ok(Self { client, direct_client, web, wakes, present, connected, version })
    }

    /// Opens a session. With `progress` it also reports its positions.
    pub fn join(&self, progress: bool) -> Person {
        self.join_within(Lease::unlimited(), progress)
    }

    /// The same for a connection whose open requests and unread events count in `lease`.
    pub(crate) fn join_within(&self, lease: Lease, progress: bool) -> Person {
        let options = SessionOptions { timing: TIMING, progress, from_now: true };
        // Locked before the session is opened, so that its first events find it.
        let mut present = lock(&self.present);
        let session = self.client.open_lean(options);
        let backlog = Arc::new(Backlog::new(lease));
        present.insert(session, Arc::clone(&backlog));
        self.connected.inc();
        Person { session, backlog, people: self.clone() }
    }

    /// The number of open sessions.
    pub(crate) fn count(&self) -> u32 {
        lock(&self.present).len() as u32
    }

    /// Sends a request with its own credentials, without a login. It is retried through an election, and takes effect once.
    pub fn call(&self, request: Request) -> impl Future<Output = Reply> + use<> {
        let (service, web, (sender, reply)) = (request.service(), self.web.clone(), oneshot::channel());
        let version = self.version.clone();
        self.client.call(request, CALL, move |reply| {
            match &reply.answer {
                Ok(answer) => version.note_answer(answer),
                Err(failure) => version.note_failure(failure),
            }
            web.run(|| drop(sender.send(reply)));
        });
        reply_to(service, reply)
    }

    /// Whether the cluster has reached this version. Once it has, that takes no request.
    pub(crate) async fn has_version(&self, version: u32, bearer: Option<&str>) -> Result<bool, Failure> {
        if self.version.is_at_least(version) {
            return Ok(true);
        }
        let reply = self.call(Request { session: bearer.map(str::to_owned), ..Request::new(Body::Features) });
        let answer = reply.await.answer?;
        Ok(matches!(answer, Answer::Features(features) if features.cluster_version >= version))
    }
}

/// Like [`People::call`], with any client. The request is sent at once, whether or not its reply is awaited.
pub(crate) fn call(client: &Handle, request: Request) -> impl Future<Output = Reply> + use<> {
    let (service, (sender, reply)) = (request.service(), oneshot::channel());
    client.call(request, CALL, move |reply| drop(sender.send(reply)));
    reply_to(service, reply)
}

async fn reply_to(service: Service, reply: oneshot::Receiver<Reply>) -> Reply {
    reply.await.unwrap_or_else(|_| {
        let reason = if service.is_write() { Reason::Unknown } else { Reason::Unavailable };
        let answer = Err(Failure::new(service, reason));
        Reply { time: WallTime::UNIX_EPOCH, clock: Lamport::default(), index: 0, answer }
    })
}

impl Person {
    /// Sends a request under this id. The result arrives as an [`Event::Answered`].
    pub fn ask(&self, id: RequestId, ask: Ask) {
        self.ask_with_extras(id, ask, RequestExtras::default());
    }

    pub(crate) fn ask_with_extras(&self, id: RequestId, ask: Ask, extras: RequestExtras) {
        self.people.client.ask_with_extras(self.session, id, ask, extras, None);
    }

    /// Waits for the next event. Returns `None` if the connection was too slow and its queue overflowed.
    pub async fn next(&mut self) -> Option<Event> {
        self.next_held().await.map(|(event, _)| event)
    }

    /// The same, with the event's part of the backlog.
    pub(crate) async fn next_held(&mut self) -> Option<(Event, Held)> {
        self.backlog.next().await
    }

    /// The same, if an event is waiting.
    pub(crate) fn next_now(&mut self) -> Option<(Event, Held)> {
        self.next_held().now_or_never()?
    }

    /// Sends a request and waits for its result. Drops all other events until then.
    pub async fn settle(&mut self, id: RequestId, ask: Ask, extras: RequestExtras) -> Option<Answered> {
        self.ask_with_extras(id.clone(), ask, extras);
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

fn lock<T>(present: &Mutex<T>) -> MutexGuard<'_, T> {
    present.lock().unwrap_or_else(PoisonError::into_inner)
}
