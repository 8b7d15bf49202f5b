//! The client's thread. It owns the sockets and the sessions, and passes messages between them.
//!
//! All sessions share one socket per broker and one subscription socket. Each request carries eight bytes, the session
//! and the call, where a REQ socket puts its own correlation id; the answer returns them. A call without a session
//! carries only its own four.
//!
//! **One turn: wait, receive messages, execute commands, call the sessions that are due, and carry out their output.**
//! Messages are received before the clock is read. So when the application stalls and does not read its events, no
//! request times out whose answer has already arrived.

mod agenda;
mod brokers;
mod subscriptions;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, TryRecvError};
use std::time::{Duration, SystemTime};

use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::wire::Secret;
use papo_protocol::wire::gateway::GatewayReport;
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Request, RequestExtras};
use papo_transport::{Frames, Net, OpenError, Resolver, SocketId, TargetId};

use self::agenda::Agenda;
use self::brokers::Brokers;
use self::subscriptions::Subscriptions;
use crate::session::{Attempt, CallId, OnReply, Output, Session, StatelessCalls};
use crate::{Ask, ClientSettings, Event, RequestId, SessionId};

/// The maximum number of messages read from one socket before the others get their turn.
const TURN: usize = 1000;
/// So many readers of a publication count as one further message.
const READERS: usize = 32;
/// How often broken connections are repaired.
const CARE: Duration = Duration::from_secs(1);
/// The time between the syncs of two sessions after an election. A gateway has thousands, which must not all ask at once.
const BETWEEN_CHECKS: Duration = Duration::from_millis(4);
/// The time between two sessions that fetch what a tip has revealed, and the longest time for all of them. When a private channel loses a
/// member, all others must fetch its new topic. If they did so at once, every message would wait for that.
const BETWEEN_GAPS: Duration = Duration::from_millis(8);
const ALL_GAPS: Duration = Duration::from_secs(1);
/// How long a new connection to a proxy gets to take effect, and the time between two sessions that then make up for lost signals.
const SUBSCRIBING: Duration = Duration::from_secs(1);
const BETWEEN_CATCH_UPS: Duration = Duration::from_millis(20);

/// Passes an event to the application. Returns false if that has gone.
pub(crate) type OnEvent = Box<dyn FnMut(SessionId, Event) -> bool + Send>;

/// A command from a [`crate::Handle`].
#[derive(Debug)]
#[allow(clippy::large_enum_variant, reason = "nearly all commands are of the largest kind")]
pub(crate) enum Command {
    Open(SessionId, Box<Session>),
    Ask {
        session: SessionId,
        request: RequestId,
        ask: Ask,
        extras: RequestExtras,
        patience: Option<Duration>,
    },
    ChangePassword {
        session: SessionId,
        request: RequestId,
        present: Secret,
        new: Secret,
    },
    Call {
        request: Request,
        patience: Duration,
        on_reply: OnReply,
    },
    Report {
        report: GatewayReport,
        echoed: Sender<()>,
    },
    Close(SessionId),
    Stop,
}

/// A session, and the number of the broker connection that it uses.
struct AttachedSession {
    session: Box<Session>,
    way: usize,
}

/// The driver must end, because it was stopped or because the application dropped its events.
struct DriverEnd;

pub(crate) struct Driver<N> {
    net: N,
    resolver: Resolver,
    broker_names: Vec<TargetId>,
    brokers: Brokers,
    subscriptions: Subscriptions,
    sessions: BTreeMap<SessionId, AttachedSession>,
    agenda: Agenda,
    stateless: StatelessCalls,
    /// The number of the broker connection that calls without a session use.
    stateless_way: usize,
    care: Instant,
    started: std::time::Instant,
    commands: Receiver<Command>,
    on_event: OnEvent,
}

impl<N: Net> Driver<N> {
    pub(crate) fn new(
        mut net: N,
        mut resolver: Resolver,
        settings: &ClientSettings,
        commands: Receiver<Command>,
        on_event: OnEvent,
    ) -> Result<Self, OpenError> {
        let subscriptions = Subscriptions::open(&mut net)?;
        let broker_names = settings.brokers.iter().map(|name| resolver.watch(name)).collect();
        for name in &settings.proxies {
            resolver.watch(name);
        }
        Ok(Self {
            net,
            resolver,
            broker_names,
            brokers: Brokers::new(),
            subscriptions,
            sessions: BTreeMap::new(),
            agenda: Agenda::default(),
            stateless: StatelessCalls::default(),
            stateless_way: 0,
            care: Instant::ZERO,
            started: std::time::Instant::now(),
            commands,
            on_event,
        })
    }

    /// Runs until [`Command::Stop`], or until the application drops its events.
    pub(crate) fn run(mut self) {
        let mut ready = Vec::new();
        while self.turn(&mut ready).is_ok() {}
    }

    fn turn(&mut self, ready: &mut Vec<SocketId>) -> Result<(), DriverEnd> {
        let next = [self.agenda.next(), self.stateless.next_deadline()];
        let next = next.into_iter().flatten().fold(self.care, Instant::min);
        self.net.wait(Some(next.duration_since(self.now().instant)), ready);
        self.follow_addresses()?;
        for socket in ready.iter() {
            self.receive(*socket)?;
        }
        self.obey()?;
        self.keep_time()
    }

    fn follow_addresses(&mut self) -> Result<(), DriverEnd> {
        for change in self.resolver.changes() {
            if self.broker_names.contains(&change.target) {
                self.brokers.follow(&mut self.net, &change);
                continue;
            }
            self.subscriptions.follow(&mut self.net, &change);
            let now = self.now();
            let all: Vec<SessionId> = self.sessions.keys().copied().collect();
            for (place, id) in (0..).zip(all) {
                self.with(id, |session| {
                    session.paths_changed(now);
                    session.signals_lost(now, SUBSCRIBING + BETWEEN_CATCH_UPS * place);
                })?;
            }
        }
        Ok(())
    }

    fn receive(&mut self, socket: SocketId) -> Result<(), DriverEnd> {
        let mut work = 0;
        while work < TURN {
            work += 1;
            let Some(frames) = self.net.receive(socket) else { return Ok(()) };
            if socket == self.subscriptions.socket() {
                work += self.deliver(&frames)? / READERS;
            } else if self.brokers.is_link(socket) {
                self.brokers.heard(socket);
                self.take_answer(&frames)?;
            }
        }
        if socket == self.subscriptions.socket() {
            let now = self.now().instant;
            self.subscriptions.note_backlog(now);
        }
        Ok(())
    }

    /// Returns the number of sessions that follow the topic.
    fn deliver(&mut self, frames: &Frames) -> Result<usize, DriverEnd> {
        let now = self.now();
        self.subscriptions.note_echo(frames);
        let Some((publication, followers)) = self.subscriptions.read(frames) else { return Ok(0) };
        let (readers, followers) = (followers.len(), followers.to_vec());
        match publication {
            Publication::Happened { record, previous, .. } => {
                let record = Arc::new(record);
                for id in followers {
                    self.with(id, |session| session.delivered(now, &record, previous))?;
                }
            }
            Publication::Tip(tip) => {
                let between = BETWEEN_GAPS.min(ALL_GAPS / readers.max(1) as u32);
                for (place, id) in (0..).zip(followers) {
                    self.with(id, |session| session.tip_after(now, &tip, between * place))?;
                }
            }
            Publication::Signal(_, signal) => {
                for id in followers {
                    self.with(id, |session| session.signalled(&signal))?;
                }
            }
            Publication::Coordinator(_) => {
                let all: Vec<SessionId> = self.sessions.keys().copied().collect();
                for (place, id) in (1..).zip(all) {
                    self.with(id, |session| session.coordinator_changed(now, BETWEEN_CHECKS * place))?;
                }
            }
        }
        Ok(readers)
    }

    fn take_answer(&mut self, frames: &Frames) -> Result<(), DriverEnd> {
        let [correlation, delimiter, payload] = frames.as_slice() else {
            tracing::debug!(frames = frames.len(), "not an answer");
            return Ok(());
        };
        let Some((id, call)) = split(correlation).filter(|_| delimiter.is_empty()) else { return Ok(()) };
        match Reply::decode(payload) {
            Ok(reply) => {
                let now = self.now();
                let Some(id) = id else {
                    self.stateless.answered(now, call, reply);
                    return Ok(());
                };
                self.with(id, |session| session.answered(now, call, reply))
            }
            Err(error) => {
                // The call will be sent again, perhaps to a broker that answers correctly.
                tracing::debug!(%error, "not an answer");
                Ok(())
            }
        }
    }

    fn obey(&mut self) -> Result<(), DriverEnd> {
        loop {
            match self.commands.try_recv() {
                Ok(Command::Open(id, session)) => {
                    // Distributes the sessions over the brokers.
                    let attached = AttachedSession { session, way: id.0 as usize };
                    self.sessions.insert(id, attached);
                }
                Ok(Command::Ask { session, request, ask, extras, patience }) => {
                    let now = self.now();
                    self.with(session, |session| {
                        session.ask_with_extras(now, request, ask, extras, patience);
                    })?;
                }
                Ok(Command::ChangePassword { session, request, present, new }) => {
                    let now = self.now();
                    self.with(session, |session| session.change_password(now, request, present, new))?;
                }
                Ok(Command::Call { request, patience, on_reply }) => {
                    let now = self.now();
                    self.stateless.add(now, request, patience, on_reply);
                }
                Ok(Command::Report { report, echoed }) => {
                    self.subscriptions.await_echo(&mut self.net, report.echo_topic(), echoed);
                    // No call has a correlation of one byte, so the answers are ignored.
                    let frames = vec![vec![0], Vec::new(), report.encode()];
                    let now = self.now().instant;
                    self.brokers.send_to_all(&mut self.net, now, &frames);
                }
                Ok(Command::Close(id)) => {
                    self.with(id, Session::leave_all)?;
                    self.sessions.remove(&id);
                    self.agenda.set(id, None);
                }
                Ok(Command::Stop) | Err(TryRecvError::Disconnected) => return Err(DriverEnd),
                Err(TryRecvError::Empty) => return Ok(()),
            }
        }
    }

    fn keep_time(&mut self) -> Result<(), DriverEnd> {
        let now = self.now();
        if self.care <= now.instant {
            self.care = now.instant + CARE;
            self.brokers.repair(&mut self.net, now.instant);
        }
        while let Some(id) = self.agenda.take_due(now.instant) {
            self.with(id, |session| session.elapsed(now))?;
        }
        while let Some(attempt) = self.stateless.poll(now) {
            self.send_stateless(now, attempt);
        }
        Ok(())
    }

    /// Calls a session, carries out its output, and notes its next deadline.
    fn with(&mut self, id: SessionId, act: impl FnOnce(&mut Session)) -> Result<(), DriverEnd> {
        let Some(attached) = self.sessions.get_mut(&id) else { return Ok(()) };
        act(&mut attached.session);
        while let Some(output) = self.sessions.get_mut(&id).and_then(|attached| attached.session.poll()) {
            match output {
                Output::Send { call, attempt, payload } => self.send(id, call, attempt, payload),
                Output::Subscribe(topic) => self.subscriptions.subscribe(&mut self.net, id, &topic),
                Output::Unsubscribe(topic) => self.subscriptions.unsubscribe(&mut self.net, id, &topic),
                Output::SubscriptionLost => {
                    let now = self.now().instant;
                    self.subscriptions.reopen(&mut self.net, now);
                }
                Output::Tell(event) => (self.on_event)(id, event).then_some(()).ok_or(DriverEnd)?,
            }
        }
        let next = self.sessions.get(&id).and_then(|attached| attached.session.next_deadline());
        self.agenda.set(id, next);
        Ok(())
    }

    fn send(&mut self, id: SessionId, call: CallId, attempt: u32, payload: Vec<u8>) {
        let now = self.now();
        let Some(attached) = self.sessions.get_mut(&id) else { return };
        let way = if attempt > 1 { attached.way.wrapping_add(1) } else { attached.way };
        let frames = vec![correlation(id, call), Vec::new(), payload];
        match self.brokers.send(&mut self.net, now.instant, way, &frames) {
            Some(taken) => attached.way = taken,
            None => attached.session.not_sent(now, call),
        }
    }

    fn send_stateless(&mut self, now: Now, Attempt { call, last_way, payload }: Attempt) {
        // Later calls follow a retry, so that they do not all wait for a dead broker first.
        let way = last_way.map_or(self.stateless_way, |way| way + 1);
        let frames = vec![call.0.to_le_bytes().to_vec(), Vec::new(), payload];
        let taken = self.brokers.send(&mut self.net, now.instant, way, &frames);
        self.stateless_way = taken.unwrap_or(self.stateless_way);
        self.stateless.sent(now, call, taken);
    }

    fn now(&self) -> Now {
        let elapsed = u64::try_from(self.started.elapsed().as_nanos()).unwrap_or(u64::MAX);
        // Zero means "never".
        let instant = Instant::from_nanos(elapsed.saturating_add(1));
        let wall = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        Now { instant, wall: WallTime::UNIX_EPOCH.plus(wall) }
    }
}

fn correlation(SessionId(session): SessionId, CallId(call): CallId) -> Vec<u8> {
    [session.to_le_bytes(), call.to_le_bytes()].concat()
}

fn split(correlation: &[u8]) -> Option<(Option<SessionId>, CallId)> {
    let (session, call) = correlation.split_last_chunk()?;
    let session = match session {
        [] => None,
        bytes => Some(SessionId(u32::from_le_bytes(bytes.try_into().ok()?))),
    };
    Some((session, CallId(u32::from_le_bytes(*call))))
}
