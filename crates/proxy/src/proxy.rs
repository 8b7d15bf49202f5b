//! The event loop. It forwards publications from one socket to the other as [`FanOut`] decides, and accepts or refuses
//! subscriptions as [`judge`] decides.
//!
//! Each turn handles subscriptions before publications, and at most a batch of either, so that neither side starves the other.
//! A stopping proxy forwards what has already arrived, then closes its sockets.
//!
//! Not done: nothing is stored for subscribers that are disconnected, too slow, or not there yet. Our clients fetch what they
//! missed from the servidores. Proxies know nothing of each other.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use papo_protocol::wire::topic::Topic;
use papo_service::keys::Mode;
use papo_service::{Activity, Failure, Health, LogLimiter, LogLine, Shutdown, listen};
use papo_transport::{Audience, Frames, Kind, Net, Share, SocketId, SocketOptions};
use tracing::{debug, error, info, warn};

use crate::fan_out::{Dropped, FanOut, is_public};
use crate::key::for_keyless;
use crate::metrics::ProxyMetrics;
use crate::settings::ProxySettings;
use crate::subscriptions::{Refusal, Said, judge};

/// The most messages read from one socket before the other gets its turn.
const BATCH: usize = 256;
/// The loop turns at least this often, to show that it is alive.
const IDLE: Duration = Duration::from_millis(500);
/// A loop that has not turned for this long is stuck.
const STUCK: Duration = Duration::from_secs(5);
/// A new proxy becomes ready once the coordinator has found it, which may take as long as names are cached: until then
/// subscribers would receive nothing. After this long it becomes ready anyway, since there may be no coordinator. Once ready,
/// it stays ready, whatever happens to servidores.
const ALONE: Duration = Duration::from_secs(15);
/// How often metrics are updated.
const SHOW_EVERY: Duration = Duration::from_secs(1);
/// The most turns that a stopping proxy takes to forward what has already arrived.
const LAST_TURNS: usize = 40;
/// The longest frame that a subscriber may send, in bytes: far beyond the longest topic.
const LONGEST_TOPIC: usize = 4096;
/// What the unfinished subscriptions of all subscribers may take.
const UNFINISHED_BYTES: usize = 8 << 20;

/// The reason in the log for a subscription that gets nothing, because the chat has a team.
const CLOSED_CHAT: &str = "closed_chat";

/// The event loop: forwards publications as [`FanOut`] decides, and handles subscriptions as [`judge`] decides.
#[derive(Debug)]
pub struct Proxy<N> {
    net: N,
    publishers: SocketId,
    subscribers: SocketId,
    publisher_address: SocketAddr,
    subscriber_address: SocketAddr,
    mode: Mode,
    fan_out: FanOut,
    metrics: ProxyMetrics,
    audience: Audience,
    dropped: LogLimiter,
    refused: LogLimiter,
    ready: Vec<SocketId>,
    show_at: Instant,
}

impl<N: Net> Proxy<N> {
    /// Opens and binds both sockets.
    ///
    /// # Errors
    /// If a port is in use, or cannot be bound for another reason.
    pub fn bind(mut net: N, settings: &ProxySettings, metrics: ProxyMetrics) -> Result<Self, Failure> {
        let queue = usize::try_from(settings.subscriber_queue).expect("a word has 32 bits or more");
        let towards_publishers = SocketOptions { receive_queue: 10_000, ..SocketOptions::default() };
        let towards_subscribers = SocketOptions {
            max_message: LONGEST_TOPIC,
            send_queue: queue,
            unfinished_bytes: UNFINISHED_BYTES,
            admits: settings.mode.admits(),
            share: Share::of_clients(
                usize::try_from(settings.connections_per_address).expect("a word has 32 bits or more"),
            ),
            ..SocketOptions::default()
        };
        let publishers = net.open(Kind::ProxyIn, &towards_publishers)?;
        let subscribers = net.open(Kind::ProxyOut, &towards_subscribers)?;
        let publisher_address = listen(&mut net, publishers, settings.publisher_address(), "publishers")?;
        let subscriber_address = listen(&mut net, subscribers, settings.subscriber_address(), "subscribers")?;
        Ok(Self {
            net,
            publishers,
            subscribers,
            publisher_address,
            subscriber_address,
            mode: settings.mode,
            fan_out: FanOut::new(),
            metrics,
            audience: Audience::default(),
            dropped: LogLimiter::new(log_dropped),
            refused: LogLimiter::new(log_refused),
            ready: Vec::new(),
            show_at: Instant::now(),
        })
    }

    /// Returns the address that servidores connect to, with the actual port.
    pub fn publisher_address(&self) -> SocketAddr {
        self.publisher_address
    }

    /// Returns the address that subscribers connect to, with the actual port.
    pub fn subscriber_address(&self) -> SocketAddr {
        self.subscriber_address
    }

    /// Serves until a shutdown is requested, forwards what has arrived, and returns.
    pub fn run(mut self, shutdown: &Shutdown, health: &Health) {
        let waker = self.net.waker();
        shutdown.on_request(move || waker.wake());
        let pulse = health.watch("fan-out", STUCK);
        health.set_started();
        let alone_until = Instant::now() + ALONE;
        let mut ready = false;
        while !shutdown.is_requested() {
            self.turn(IDLE);
            pulse.beat();
            if !ready && (self.fan_out.has_been_found() || Instant::now() >= alone_until) {
                ready = true;
                health.set_ready();
            }
        }
        health.set_not_ready("stopping");
        info!(index = self.fan_out.index(), "stopping: forwarding what has arrived");
        let mut turns = 0..LAST_TURNS;
        while turns.next().is_some() && self.turn(Duration::ZERO) {
            pulse.beat();
        }
        self.net.close(self.publishers);
        self.net.close(self.subscribers);
    }

    /// Waits for messages, at most for `longest`, and handles them. Returns whether there were any.
    fn turn(&mut self, longest: Duration) -> bool {
        let mut ready = std::mem::take(&mut self.ready);
        self.net.wait(Some(longest), &mut ready);
        // Subscriptions first, so that new subscribers get the publications of the same turn.
        if ready.contains(&self.subscribers) {
            self.hear_subscribers();
        }
        if ready.contains(&self.publishers) {
            self.forward();
        }
        if self.show_at <= Instant::now() {
            self.show_at = Instant::now() + SHOW_EVERY;
            self.show();
        }
        let busy = !ready.is_empty();
        self.ready = ready;
        busy
    }

    /// Updates the metrics, and logs refused subscriptions and dropped publications: one line for each kind, not for each message.
    fn show(&mut self) {
        self.dropped.log_overdue();
        self.refused.log_overdue();
        let now = self.net.audience(self.subscribers);
        self.metrics.heard_by(&now);
        let before = std::mem::replace(&mut self.audience, now);
        if now.garbage > before.garbage {
            warn!(count = now.garbage - before.garbage, "subscribers sent what means nothing");
        }
        if now.missed > before.missed {
            let count = now.missed - before.missed;
            warn!(count, "publications were missed by subscribers that are too slow");
        }
    }

    fn hear_subscribers(&mut self) {
        for _ in 0..BATCH {
            let Some(frames) = self.net.receive(self.subscribers) else { return };
            match Said::parse(&frames) {
                Some(Said::Subscribe(topic)) => self.subscribe(topic),
                // The socket has already ended the subscription. It reports only those that had been accepted.
                Some(Said::Cancel(_)) => {
                    self.metrics.cancelled.inc();
                }
                // The net counts other messages from subscribers, and does not pass them on.
                None => debug!("neither a subscription nor a cancellation"),
            }
        }
    }

    /// Accepts the subscription that was just received, or refuses it by doing nothing.
    fn subscribe(&mut self, topic: &[u8]) {
        let judged = Activity::Job("decode").contain_panic(|| judge(topic));
        let lacks_key = self.mode == Mode::Auto && self.net.subscriber_lacks_key(self.subscribers);
        // It is kept all the same, and delivers once an administrator lets such clients in.
        if lacks_key && self.fan_out.is_closed() && Topic::parse(topic).is_some_and(|it| is_public(&it)) {
            self.refused.happened(CLOSED_CHAT, topic.escape_ascii());
        }
        let verdict = judged.unwrap_or(Err(Refusal::NotATopic)).and_then(|key| {
            let key = if lacks_key { for_keyless(&key) } else { key };
            if self.net.subscribe(self.subscribers, &key) { Ok(()) } else { Err(Refusal::TooMany) }
        });
        self.metrics.judged(verdict);
        if let Err(why) = verdict {
            self.refused.happened(why.into(), topic.escape_ascii());
        }
    }

    fn forward(&mut self) {
        for _ in 0..BATCH {
            let Some(frames) = self.net.receive(self.publishers) else { break };
            match self.fan_out.take(frames) {
                Ok(forward) => {
                    if let Some(key) = forward.keyless.filter(|_| self.mode == Mode::Auto) {
                        self.publish(vec![key, forward.frames[1].clone()]);
                    }
                    self.publish(forward.frames);
                    self.metrics.forwarded(forward.kind);
                }
                Err(why) => {
                    self.metrics.dropped(why);
                    // The coordinator repeats its announcement regularly, for new proxies.
                    if why != Dropped::Repeated {
                        self.dropped.happened(why.into(), why);
                    }
                }
            }
        }
        self.metrics.reached(&self.fan_out);
    }

    fn publish(&mut self, frames: Frames) {
        // The socket drops messages for subscribers whose queue is full, and never fails for that reason: an error is a bug.
        if let Err(error) = self.net.send(self.subscribers, frames) {
            error!(%error, "cannot publish");
        }
    }
}

fn log_dropped(LogLine { kind, count, what }: LogLine) {
    if kind == <&str>::from(Dropped::Stale) {
        // Normal after a change of coordinators.
        info!(reason = kind, count, what, "dropped publications");
    } else {
        warn!(reason = kind, count, what, "dropped publications");
    }
}

fn log_refused(LogLine { kind, count, what }: LogLine) {
    let remedy = (kind == CLOSED_CHAT).then_some(
        "use a key, subscribe to the topic that `join` returns, or let in clients without a key under Administration, Security",
    );
    warn!(reason = kind, count, topic = what, remedy, "refused subscriptions");
}
