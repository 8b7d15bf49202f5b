//! The event loop that carries out the decisions of the [`Dispatcher`]. It owns the two sockets and the clock, and updates the
//! metrics.
//!
//! Each turn handles a batch of messages from servidores, then one from clients, and sends the results of each message at once.
//! Then the dispatcher does all due work. A request that exceeds the size limit is still read, up to [`REFUSED_BYTES`], so
//! that its sender gets an error.
//!
//! Not done: a frame longer than that is never read. It ends the connection, so a plain REQ client that sends one waits until
//! its own timeout; bounded memory matters more than an answer to it. Nothing about a request outlives this process: a client
//! whose broker dies asks another one.
//!
//! A broker accepts clients only once a servidor has found it, because DNS names are cached for seconds.

use std::net::SocketAddr;
use std::time::Duration;

use papo_protocol::clock::{Instant, Now};
use papo_protocol::wire::limits::{Limits, REFUSED_BYTES};
use papo_service::{Clock, Failure, Health, Pulse, Shutdown, listen};
use papo_transport::{Kind, Net, SendError, SocketId, SocketOptions};
use tracing::{info, warn};

use crate::dispatcher::{Action, Dispatcher, Unsent};
use crate::metrics::BrokerMetrics;
use crate::rate_limited_log::RateLimitedLog;
use crate::settings::BrokerSettings;

/// The most messages read from one socket before the other gets its turn, so that neither side can starve the other.
const BATCH: usize = 256;
/// What the unfinished requests of all clients may take: 90 chunks of files, or the longest message that is still answered.
const UNFINISHED_BYTES: usize = 24 << 20;
/// The loop turns at least this often, to show that it is alive.
const IDLE: Duration = Duration::from_millis(500);
/// A loop that has not turned for this long is stuck.
const STUCK: Duration = Duration::from_secs(5);
/// How often metrics are updated, and how often counts are logged.
const SHOW_EVERY: Duration = Duration::from_millis(100);
const TELL_EVERY: Duration = Duration::from_secs(1);
/// A new broker becomes ready once a servidor has found it, which may take as long as names are cached. After this long it
/// becomes ready anyway: clients are better off with an error than with a refused connection. Once ready, it stays ready,
/// whatever happens to servidores.
const ALONE: Duration = Duration::from_secs(15);
/// A stopping broker ends when every request is answered and nothing new has arrived for this long.
const QUIET: Duration = Duration::from_millis(20);

/// The event loop that carries out the decisions of the [`Dispatcher`].
#[derive(Debug)]
pub struct Broker<N> {
    net: N,
    clients: SocketId,
    servidores: SocketId,
    client_address: SocketAddr,
    servidor_address: SocketAddr,
    dispatcher: Dispatcher,
    clock: Clock,
    metrics: BrokerMetrics,
    log: RateLimitedLog,
    grace: Duration,
    ready: Vec<SocketId>,
    show_at: Instant,
    tell_at: Instant,
}

impl<N: Net> Broker<N> {
    /// Opens and binds both sockets.
    ///
    /// # Errors
    /// If a port is in use, or cannot be bound for another reason.
    pub fn bind(
        mut net: N,
        settings: &BrokerSettings,
        incarnation: u64,
        metrics: BrokerMetrics,
    ) -> Result<Self, Failure> {
        let policy = settings.policy();
        let admits = settings.mode.admits();
        let share = settings.share();
        let options = SocketOptions {
            max_message: REFUSED_BYTES,
            admits,
            share,
            unfinished_bytes: UNFINISHED_BYTES,
            ..SocketOptions::default()
        };
        let clients = net.open(Kind::Router, &options)?;
        // The queue has room for all requests that one servidor may have in flight, and for the replies to its heartbeats.
        // Answers may be long lists.
        let queue = policy.most_in_flight + 64;
        let options = SocketOptions {
            max_message: Limits::REPLY.bytes,
            send_queue: queue,
            receive_queue: queue,
            ..SocketOptions::default()
        };
        let servidores = net.open(Kind::Router, &options)?;
        let client_address = listen(&mut net, clients, settings.client_address(), "clients")?;
        let servidor_address = listen(&mut net, servidores, settings.servidor_address(), "servidores")?;
        Ok(Self {
            net,
            clients,
            servidores,
            client_address,
            servidor_address,
            dispatcher: Dispatcher::new(policy, incarnation),
            clock: Clock::start(),
            metrics,
            log: RateLimitedLog::default(),
            grace: settings.grace,
            ready: Vec::new(),
            show_at: Instant::ZERO,
            tell_at: Instant::ZERO,
        })
    }

    /// Returns the address that clients connect to, with the actual port.
    pub fn client_address(&self) -> SocketAddr {
        self.client_address
    }

    /// Returns the address that servidores connect to, with the actual port.
    pub fn servidor_address(&self) -> SocketAddr {
        self.servidor_address
    }

    /// Serves until a shutdown is requested, answers the open requests, and returns.
    pub fn run(mut self, shutdown: &Shutdown, health: &Health) {
        let waker = self.net.waker();
        shutdown.on_request(move || waker.wake());
        let pulse = health.watch("dispatch", STUCK);
        health.set_started();
        let began = self.clock.now().instant;
        let mut ready = false;
        while !shutdown.is_requested() {
            self.turn(IDLE);
            pulse.beat();
            if !ready
                && (self.dispatcher.gauges().has_been_found() || self.clock.now().instant >= began + ALONE)
            {
                ready = true;
                health.set_ready();
            }
        }
        health.set_not_ready("stopping");
        self.finish(&pulse);
    }

    /// Waits for messages, at most for `longest`, and handles them. Returns whether clients sent any.
    fn turn(&mut self, longest: Duration) -> bool {
        let now = self.clock.now().instant;
        let until_due = self.dispatcher.wake_at().map_or(longest, |at| at.duration_since(now));
        let mut ready = std::mem::take(&mut self.ready);
        self.net.wait(Some(until_due.min(longest)), &mut ready);
        let now = self.clock.now();
        // Servidores first: their heartbeats and answers make room for new requests.
        for socket in [self.servidores, self.clients] {
            if ready.contains(&socket) {
                self.take_batch(now, socket);
            }
        }
        self.dispatcher.tick(now);
        self.carry_out(now);
        self.show(now.instant);
        let asked = ready.contains(&self.clients);
        self.ready = ready;
        asked
    }

    fn take_batch(&mut self, now: Now, socket: SocketId) {
        for _ in 0..BATCH {
            let Some(frames) = self.net.receive(socket) else { return };
            if socket == self.clients {
                self.dispatcher.client(now, frames);
            } else {
                self.dispatcher.servidor(now, frames);
            }
            self.carry_out(now);
        }
    }

    fn carry_out(&mut self, now: Now) {
        while let Some(action) = self.dispatcher.poll() {
            match action {
                Action::Pause { connection } => self.net.pause(self.clients, &connection),
                Action::Answer { frames, waited } => {
                    if let Some(waited) = waited {
                        self.metrics.answered(waited);
                    }
                    if let Err(error) = self.net.send(self.clients, frames) {
                        self.dispatcher.unanswerable(unsent(error));
                    }
                }
                Action::Send { frames, ticket } => {
                    if let Err(error) = self.net.send(self.servidores, frames) {
                        self.dispatcher.unsent(now, ticket, unsent(error));
                    }
                }
            }
        }
    }

    /// Answers the open requests, and ends in the first quiet moment: a client whose connection ends between two requests
    /// connects to another broker and notices nothing. If there is no quiet moment, new requests are refused in the second half
    /// of the grace period: an error makes a client try another broker, silence does not.
    fn finish(mut self, pulse: &Pulse) {
        let begun = self.clock.now().instant;
        let (half, end) = (begun + self.grace / 2, begun + self.grace);
        info!(open = self.dispatcher.gauges().open, "stopping in the first quiet moment");
        let mut quiet_since = begun;
        loop {
            let asked = self.turn(QUIET);
            pulse.beat();
            let now = self.clock.now().instant;
            if asked || !self.dispatcher.is_idle() {
                quiet_since = now;
            } else if now.duration_since(quiet_since) >= QUIET {
                break;
            }
            if now >= half && !self.dispatcher.is_stopping() {
                info!(
                    open = self.dispatcher.gauges().open,
                    "still busy at half the grace period: refusing new requests"
                );
                self.dispatcher.stop();
            }
            if now >= end {
                warn!(
                    open = self.dispatcher.gauges().open,
                    "grace period over: failing the remaining requests"
                );
                break;
            }
        }
        let now = self.clock.now();
        self.dispatcher.give_up(now);
        self.carry_out(now);
        let clients = self.net.audience(self.clients);
        self.metrics.show(self.dispatcher.counters(), self.dispatcher.gauges(), clients);
        self.log.write(self.dispatcher.counters());
        self.net.close(self.clients);
        self.net.close(self.servidores);
    }

    fn show(&mut self, now: Instant) {
        if now >= self.show_at {
            self.show_at = now + SHOW_EVERY;
            let clients = self.net.audience(self.clients);
            self.metrics.show(self.dispatcher.counters(), self.dispatcher.gauges(), clients);
        }
        if now >= self.tell_at {
            self.tell_at = now + TELL_EVERY;
            self.log.write(self.dispatcher.counters());
        }
    }
}

fn unsent(error: SendError) -> Unsent {
    match error {
        SendError::Full => Unsent::Full,
        SendError::Unroutable | SendError::Closed => Unsent::Gone,
    }
}
