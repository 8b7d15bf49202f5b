//! Decides which servidor gets which request, and how a client is answered if none replies.
//!
//! Every request gets exactly one answer, at its deadline at the latest. Until then it is tried at one servidor, and at another
//! one if the first falls silent, withdraws, asks for it ([`Retry::Elsewhere`]) or takes too long. The payload and the id stay
//! the same, so the request takes effect once, however many servidores work on it (P2). The first answer wins.
//!
//! While no servidor has room, requests wait, oldest first. If the queue is full as well, they are refused at once.
//!
//! The dispatcher is a pure state machine. Messages and the time go in ([`Dispatcher::client`], [`Dispatcher::servidor`],
//! [`Dispatcher::tick`]), messages come out ([`Dispatcher::poll`]). **After each input, poll until there is nothing more, and
//! report what could not be sent ([`Dispatcher::unsent`]). Tick at [`Dispatcher::wake_at`] or earlier.**
//!
//! Not done: the dispatcher reads nothing of a request but the name of its service, has no priorities, stores nothing, and
//! knows nothing of other brokers. A client that reconnects is a new one to it, and must itself say what it has seen (`seen`).
//! Restart the brokers if the disks of the servidores are wiped and a new log starts at 1: the dispatcher remembers which index
//! each connection has seen.

mod connections;
mod counters;
mod hearing;
mod kind;
mod links;
mod placing;
mod policy;
mod refusal;
mod reply_path;
mod requests;
mod timers;
mod timing;

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use papo_protocol::clock::{Instant, Now};
use papo_protocol::wire::envelope::{Ticket, ToBroker};
use papo_transport::Frames;
use tracing::debug;

pub use counters::{Counters, Dropped, Retry};
pub use policy::Policy;
pub use refusal::Refusal;

use connections::Connections;
use kind::Kind;
use links::{LinkState, Links};
use reply_path::{BadFrames, ReplyPath};
use requests::{Key, Requests, TryState};
use timers::Timers;

/// A request that every servidor refused is tried again after this pause, which doubles each further time.
const FIRST_PAUSE: Duration = Duration::from_millis(50);
/// The most times that the pause doubles.
const MOST_DOUBLINGS: u32 = 3;

/// While there are servidores, the dispatcher is woken at least this often. So it can tell their silence from a pause of its
/// own process.
const CADENCE: Duration = Duration::from_millis(100);
/// If more time than this passes between two ticks, this process itself was paused.
const PAUSE: Duration = Duration::from_millis(250);

/// A servidor that has been silent for this many deadlines is forgotten.
const FORGET_AFTER_DEADLINES: u32 = 3;

/// What the broker has to do.
#[derive(Debug, PartialEq, Eq)]
pub enum Action {
    /// Reads nothing from this client for a while, because it sends too fast.
    Pause {
        /// The connection's id.
        connection: Vec<u8>,
    },
    /// Sends a client the one answer to its request.
    Answer {
        /// The message, for the clients' socket.
        frames: Frames,
        /// How long the client waited; `None` if the broker itself answers.
        waited: Option<Duration>,
    },
    /// Sends a message to a servidor.
    Send {
        /// The message, for the servidores' socket.
        frames: Frames,
        /// The ticket to report if the message cannot be sent.
        ticket: Option<Ticket>,
    },
}

/// Why a message could not be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsent {
    /// The connection is closed.
    Gone,
    /// The peer does not read, and its queue is full.
    Full,
}

/// The current state of the dispatcher, as numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Gauges {
    /// Requests without an answer.
    pub open: usize,
    /// Open requests that wait for a servidor with room.
    pub waiting: usize,
    /// Memory that open requests take, in bytes.
    pub bytes: usize,
    /// Tries that a servidor has not answered yet.
    pub in_flight: usize,
    /// Servidores that accept requests.
    pub serving: usize,
    /// Servidores that only answer the requests they already have.
    pub draining: usize,
    /// Servidores that announced that they cannot serve.
    pub withdrawn: usize,
    /// Servidores that answer reads only.
    pub read_only: usize,
    /// Servidores that are no longer heard.
    pub silent: usize,
}

impl Gauges {
    /// Returns whether any servidor has found this broker and is still heard.
    pub const fn has_been_found(&self) -> bool {
        self.serving + self.draining + self.withdrawn + self.read_only > 0
    }
}

/// The state machine of the broker. See the module's documentation.
#[derive(Debug)]
pub struct Dispatcher {
    policy: Policy,
    incarnation: u64,
    connections: Connections,
    links: Links,
    requests: Requests,
    /// Requests for which no servidor has room.
    waiting: BTreeSet<Key>,
    /// Requests that every servidor refused, by the time to try them again.
    pausing: BTreeSet<(Instant, Key)>,
    deadlines: Timers<Key>,
    patience: Timers<Ticket>,
    actions: VecDeque<Action>,
    counters: Counters,
    last_tick: Instant,
    stopping: bool,
}

impl Dispatcher {
    /// Creates a dispatcher that knows no servidores. `incarnation` must be random for each start: it distinguishes this
    /// broker's requests from those of its predecessors and of other brokers.
    pub fn new(policy: Policy, incarnation: u64) -> Self {
        Self {
            incarnation,
            connections: Connections::new(),
            links: Links::new(
                policy.silence,
                policy.most_in_flight,
                policy.deadline * FORGET_AFTER_DEADLINES,
            ),
            requests: Requests::new(incarnation),
            waiting: BTreeSet::new(),
            pausing: BTreeSet::new(),
            deadlines: Timers::new(policy.deadline),
            patience: Timers::new(policy.patience),
            actions: VecDeque::new(),
            counters: Counters::default(),
            last_tick: Instant::ZERO,
            stopping: false,
            policy,
        }
    }

    /// Handles a message from the clients' socket: the connection's id, the other routing frames, the payload.
    pub fn client(&mut self, now: Now, frames: Frames) {
        let (path, payload) = match ReplyPath::split(frames) {
            Ok(request) => request,
            Err(BadFrames::Answerable(path)) => return self.refuse(now, path, &[], Refusal::Malformed),
            Err(BadFrames::Nameless) => return self.counters.drop(Dropped::Nameless),
        };
        let kind = Kind::of(&payload);
        match self.admit(now.instant, &path, &payload, kind) {
            Ok(()) => self.accept(now.instant, path, payload, kind),
            Err(why) => self.refuse(now, path, &payload, why),
        }
    }

    /// Handles a message from the servidores' socket: the connection's id, then an envelope.
    pub fn servidor(&mut self, now: Now, frames: Frames) {
        let mut frames = frames.into_iter();
        let Some(identity) = frames.next() else { return self.counters.drop(Dropped::BadEnvelope) };
        match ToBroker::decode(frames) {
            Ok(ToBroker::Heartbeat(heartbeat)) => self.heartbeat(now, identity, heartbeat),
            Ok(ToBroker::Answer { ticket, index, payload }) => {
                self.answer(now, &identity, ticket, index, payload);
            }
            Ok(ToBroker::Elsewhere { ticket, ordered }) => self.elsewhere(now, &identity, ticket, ordered),
            Err(error) => {
                debug!(%error, "a servidor sent an invalid envelope");
                self.counters.drop(Dropped::BadEnvelope);
            }
        }
    }

    /// Does all due work: deadlines, silent servidores, retries.
    pub fn tick(&mut self, now: Now) {
        self.notice_own_pause(now.instant);
        self.expire(now);
        for link in self.links.fall_silent(now.instant) {
            self.move_away(now.instant, link, Retry::Silent);
        }
        self.end_pauses(now.instant);
        self.lose_patience(now.instant);
        self.serve_waiting(now.instant);
        self.trim_timers();
    }

    /// Handles the failure to send a message to a servidor. `ticket` is that of the [`Action::Send`].
    pub fn unsent(&mut self, now: Now, ticket: Option<Ticket>, why: Unsent) {
        self.expire(now);
        // A lost reply to a heartbeat does not matter: the next heartbeat brings another.
        let Some((key, one)) = ticket.and_then(|ticket| self.requests.by_ticket(ticket)) else { return };
        let request = self.requests.get_mut(key).expect("it was found by its ticket");
        request.retract(one.ticket);
        if one.state == TryState::Open {
            self.links.unload(one.link);
            self.counters.retry(Retry::Unsent);
        }
        match why {
            Unsent::Full => self.links.choke(one.link),
            Unsent::Gone if self.links.disconnected(one.link) => {
                self.move_away(now.instant, one.link, Retry::Silent);
            }
            Unsent::Gone => {}
        }
        if one.state == TryState::Open {
            self.place_unless_out(now.instant, key);
        }
    }

    /// Counts an answer that could not be sent to its client.
    pub fn unanswerable(&mut self, why: Unsent) {
        self.counters.drop(match why {
            Unsent::Gone => Dropped::ClientGone,
            Unsent::Full => Dropped::ClientStuck,
        });
    }

    /// Returns the next thing to do, or `None` if there is nothing more.
    #[must_use]
    pub fn poll(&mut self) -> Option<Action> {
        self.actions.pop_front()
    }

    /// Returns the latest time for the next tick, or `None` if no tick is needed. Each input may change it.
    pub fn wake_at(&self) -> Option<Instant> {
        let silence = self.links.next_silence();
        let cadence = silence.map(|_| self.last_tick + CADENCE);
        let pause = self.pausing.first().map(|(end, _)| *end);
        [self.deadlines.next(), self.patience.next(), pause, silence, cadence].into_iter().flatten().min()
    }

    /// Refuses new requests from now on. Open ones are still answered.
    pub fn stop(&mut self) {
        self.stopping = true;
    }

    /// Returns whether new requests are refused.
    pub fn is_stopping(&self) -> bool {
        self.stopping
    }

    /// Returns whether every request has been answered.
    pub fn is_idle(&self) -> bool {
        self.requests.len() == 0
    }

    /// Answers all open requests with the error they would get at their deadline.
    pub fn give_up(&mut self, now: Now) {
        for key in self.requests.keys() {
            self.give_up_on(now, key);
        }
    }

    /// Returns the counts of events since the start.
    pub fn counters(&self) -> &Counters {
        &self.counters
    }

    /// Returns the current state as numbers.
    pub fn gauges(&self) -> Gauges {
        Gauges {
            open: self.requests.len(),
            waiting: self.waiting.len() + self.pausing.len(),
            bytes: self.requests.bytes(),
            in_flight: self.links.in_flight(),
            serving: self.links.count(LinkState::Serving),
            draining: self.links.count(LinkState::Draining),
            withdrawn: self.links.count(LinkState::Withdrawn),
            read_only: self.links.count(LinkState::ReadOnly),
            silent: self.links.count(LinkState::Silent),
        }
    }
}
