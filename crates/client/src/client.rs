//! The public API: sessions on their own thread, and the channels to and from them.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender, TryRecvError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use papo_protocol::wire::Secret;
use papo_protocol::wire::gateway::GatewayReport;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Request, RequestExtras};
use papo_transport::{Lookup, Net, OpenError, Resolver, Waker, ZmqContext, ZmqNet};
use thiserror::Error;

use crate::driver::{Command, Driver, OnEvent};
use crate::session::{OnReply, Session};
use crate::{Ask, ClientSettings, Event, RequestId, SessionOptions};

/// Capacity of the event queue. All its slots take memory from the start, so the events are boxed.
const EVENTS: usize = 16 * 1024;

/// Identifies a session of one client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SessionId(pub(crate) u32);

/// Starts clients.
#[derive(Debug)]
pub struct Client;

/// Why a client could not be started.
#[derive(Debug, Error)]
pub enum StartError {
    /// A socket could not be opened.
    #[error(transparent)]
    Socket(#[from] OpenError),
    /// The thread could not be started.
    #[error("cannot start a thread: {0}")]
    Thread(#[from] std::io::Error),
}

impl Client {
    /// Starts a client without sessions, over ZeroMQ. Brokers and proxies need not be running yet.
    ///
    /// # Errors
    /// Fails if the system has no sockets or threads left.
    pub fn start(context: &ZmqContext, settings: &ClientSettings) -> Result<(Handle, Events), StartError> {
        let net = ZmqNet::inline(context)?;
        let resolver = Resolver::start(net.waker(), settings.refresh);
        launch(net, resolver, settings)
    }

    /// Like [`Client::start`], but passes each event to `on_event` instead of a queue. That runs on the client's thread, which does
    /// nothing else meanwhile. The client runs until [`Handle::stop`], or until all its handles are dropped.
    ///
    /// # Errors
    /// Fails if the system has no sockets or threads left.
    pub fn start_with(
        context: &ZmqContext,
        settings: &ClientSettings,
        mut on_event: impl FnMut(SessionId, Event) + Send + 'static,
    ) -> Result<Handle, StartError> {
        let net = ZmqNet::inline(context)?;
        let resolver = Resolver::start(net.waker(), settings.refresh);
        let on_event = move |session, event| {
            on_event(session, event);
            true
        };
        Ok(spawn(net, resolver, settings, Box::new(on_event))?.0)
    }

    /// Like [`Client::start`], but over any network and with any name lookup.
    ///
    /// # Errors
    /// Fails if the system has no sockets or threads left.
    pub fn start_on<N: Net + Send + 'static>(
        net: N,
        settings: &ClientSettings,
        lookup: impl Lookup,
    ) -> Result<(Handle, Events), StartError> {
        let resolver = Resolver::with_lookup(net.waker(), settings.refresh, lookup);
        launch(net, resolver, settings)
    }
}

fn launch<N: Net + Send + 'static>(
    net: N,
    resolver: Resolver,
    settings: &ClientSettings,
) -> Result<(Handle, Events), StartError> {
    let (tell, events) = mpsc::sync_channel(EVENTS);
    let on_event = move |session, event| tell.send(Box::new((session, event))).is_ok();
    let (handle, thread) = spawn(net, resolver, settings, Box::new(on_event))?;
    Ok((handle.clone(), Events { events: Some(events), thread: Some(thread), handle }))
}

fn spawn<N: Net + Send + 'static>(
    net: N,
    resolver: Resolver,
    settings: &ClientSettings,
    on_event: OnEvent,
) -> Result<(Handle, JoinHandle<()>), StartError> {
    let (commands, receiver) = mpsc::channel();
    let waker = net.waker();
    let driver = Driver::new(net, resolver, settings, receiver, on_event)?;
    let thread = thread::Builder::new().name("client".to_owned()).spawn(move || driver.run())?;
    Ok((Handle { commands, waker, next: Arc::new(AtomicU32::new(0)) }, thread))
}

/// Opens sessions and sends requests. Never blocks; the results arrive in [`Events`].
#[derive(Clone, Debug)]
pub struct Handle {
    commands: Sender<Command>,
    waker: Waker,
    next: Arc<AtomicU32>,
}

impl Handle {
    /// Opens a session. A session costs about a kilobyte, and no thread, socket or connection of its own.
    pub fn open(&self, options: SessionOptions) -> SessionId {
        self.attach(Session::new(options))
    }

    /// Opens a [lean](Session::lean) session.
    pub fn open_lean(&self, options: SessionOptions) -> SessionId {
        self.attach(Session::lean(options))
    }

    fn attach(&self, session: Session) -> SessionId {
        let id = SessionId(self.next.fetch_add(1, Ordering::Relaxed));
        self.order(Command::Open(id, Box::new(session)));
        id
    }

    /// Sends a request under a new random id. Operations can be passed directly.
    pub fn ask(&self, session: SessionId, ask: impl Into<Ask>) -> RequestId {
        let request = RequestId::random();
        self.ask_as(session, request.clone(), ask.into(), None);
        request
    }

    /// Sends a request under the given id, for instance to retry one that ended as [`crate::RequestOutcome::Unknown`]. It
    /// fails after `patience`, or after the session's deadline if that is `None`.
    pub fn ask_as(&self, session: SessionId, request: RequestId, ask: Ask, patience: Option<Duration>) {
        self.ask_with_extras(session, request, ask, RequestExtras::default(), patience);
    }

    /// The same with further keys.
    pub fn ask_with_extras(
        &self,
        session: SessionId,
        request: RequestId,
        ask: Ask,
        extras: RequestExtras,
        patience: Option<Duration>,
    ) {
        self.order(Command::Ask { session, request, ask, extras, patience });
    }

    /// Like [`Ask::SetPassword`], but also proves the present password, as a chat that guards passwords demands.
    pub fn change_password(&self, session: SessionId, request: RequestId, present: Secret, new: Secret) {
        self.order(Command::ChangePassword { session, request, present, new });
    }

    /// Sends a request with its own credentials, outside of any session. It is retried under one id for `patience`, except if it is
    /// rate-limited. `on_reply` runs on the client's thread, and must not block.
    pub fn call(
        &self,
        mut request: Request,
        patience: Duration,
        on_reply: impl FnOnce(Reply) + Send + 'static,
    ) {
        if request.request_id.is_none() && request.service().is_write() {
            request.request_id = Some(RequestId::random().to_string());
        }
        self.order(Command::Call { request, patience, on_reply: OnReply(Box::new(on_reply)) });
    }

    /// For gateways: sends a report once through every broker. Each of its echoes is told to `echoed`.
    pub fn report_gateway(&self, report: GatewayReport, echoed: Sender<()>) {
        self.order(Command::Report { report, echoed });
    }

    /// Closes a session. No more events arrive for it.
    pub fn close(&self, session: SessionId) {
        self.order(Command::Close(session));
    }

    /// Stops the client, which also ends its [`Events`].
    pub fn stop(&self) {
        self.order(Command::Stop);
    }

    /// Replaces the way in which this handle and its later clones wake the client's thread. A server can thus wake it once for many
    /// requests.
    #[must_use]
    pub fn map_waker(self, map: impl FnOnce(Waker) -> Waker) -> Self {
        Self { waker: map(self.waker), ..self }
    }

    fn order(&self, command: Command) {
        // If the client has ended, the application learns it from the end of its events.
        if self.commands.send(command).is_ok() {
            self.waker.wake();
        }
    }
}

/// The queue of events of all sessions of one client, in order.
///
/// The queue is bounded and no event is dropped: if the application does not read, the client blocks. Dropping this
/// stops the client.
#[derive(Debug)]
pub struct Events {
    events: Option<Receiver<Box<(SessionId, Event)>>>,
    thread: Option<JoinHandle<()>>,
    handle: Handle,
}

impl Events {
    /// Waits for the next event. Returns `None` once the client has ended.
    pub fn next(&self) -> Option<(SessionId, Event)> {
        self.receiver().recv().ok().map(|event| *event)
    }

    /// Waits for the next event, for at most `limit`.
    ///
    /// # Errors
    /// Fails if there was none, or if the client has ended.
    pub fn next_within(&self, limit: Duration) -> Result<(SessionId, Event), RecvTimeoutError> {
        self.receiver().recv_timeout(limit).map(|event| *event)
    }

    /// Returns the next event if one is queued.
    ///
    /// # Errors
    /// Fails if there is none, or if the client has ended.
    pub fn next_now(&self) -> Result<(SessionId, Event), TryRecvError> {
        self.receiver().try_recv().map(|event| *event)
    }

    fn receiver(&self) -> &Receiver<Box<(SessionId, Event)>> {
        self.events.as_ref().expect("only dropping takes it away")
    }
}

impl Drop for Events {
    fn drop(&mut self) {
        // This unblocks a driver that waits for room in the queue.
        self.events = None;
        self.handle.stop();
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the client's thread panicked");
        }
    }
}
