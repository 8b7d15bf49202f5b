//! The thread that encrypts and sends. Its owner never waits for it.

use std::io;
use std::sync::mpsc as blocking;
use std::time::{Duration, Instant, SystemTime};

use futures::StreamExt;
use futures::future::LocalBoxFuture;
use futures::stream::FuturesUnordered;
use http::{StatusCode, Uri};
use papo_chat::Notification;
use papo_protocol::Subscription;
use papo_protocol::log::Index;
use papo_service::{LogLimiter, LogLine, Metrics};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use tokio::sync::mpsc;

use crate::Guard;
use crate::client::{Answer, HttpClient};
use crate::payload::{payload, route};
use crate::queue::{Key, Queue};
use crate::request::{request, topic};

/// The pauses before each retry. They are short, because nobody checks again whether the message was read or deleted.
const RETRIES: [Duration; 3] = [Duration::from_secs(1), Duration::from_secs(5), Duration::from_secs(20)];
/// A service that asks for a longer pause gets no retry.
const MAX_RETRY_AFTER: Duration = Duration::from_mins(1);
/// A push that has waited this long is dropped.
const MAX_AGE: Duration = Duration::from_mins(5);
const TICK: Duration = Duration::from_millis(500);
/// How many calls of [`Sender::send`] may wait for the thread.
const BATCHES: usize = 16;
/// Resolving a name blocks a thread.
const RESOLVERS: usize = 64;

/// A subscription that its push service no longer knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gone {
    /// Its owner.
    pub user: Index,
    /// Its id.
    pub id: u64,
}

/// Counts pushes by their outcome.
#[derive(Clone, Debug)]
pub struct Outcomes {
    sent: Counter,
    gone: Counter,
    failed: Counter,
    dropped: Counter,
}

impl Outcomes {
    /// Registers the metric.
    pub fn new(metrics: &Metrics) -> Self {
        let family = Family::<[(&str, &str); 1], Counter>::default();
        metrics.register(
            "pushes",
            "Pushes to browsers, by `outcome`: `sent`, `gone` (the subscription has ended), `failed` \
             or `dropped` (too many waited)",
            family.clone(),
        );
        let of = |outcome| family.get_or_create(&[("outcome", outcome)]).clone();
        Self { sent: of("sent"), gone: of("gone"), failed: of("failed"), dropped: of("dropped") }
    }
}

/// The handle of the thread. Dropping it abandons the pushes that wait.
#[derive(Debug)]
pub struct Sender {
    batches: mpsc::Sender<Vec<Notification>>,
    gone: blocking::Receiver<Gone>,
    outcomes: Outcomes,
}

impl Sender {
    /// Starts the thread.
    ///
    /// # Errors
    /// If the system has no thread or file descriptor left.
    pub fn start(guard: Guard, contact: Option<String>, outcomes: Outcomes) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .max_blocking_threads(RESOLVERS)
            .build()?;
        let (batches, incoming) = mpsc::channel(BATCHES);
        let (report, gone) = blocking::channel();
        let handle = Self { batches, gone, outcomes: outcomes.clone() };
        std::thread::Builder::new().name("push".to_owned()).spawn(move || {
            let (client, queue) = (HttpClient::new(guard.clone()), Queue::new());
            let failures = LogLimiter::new(log_failures);
            runtime
                .block_on(Worker { guard, contact, client, queue, report, outcomes, failures }.run(incoming));
        })?;
        Ok(handle)
    }

    /// Pushes each notification to all its subscriptions.
    pub fn send(&self, notifications: Vec<Notification>) {
        if let Err(full) = self.batches.try_send(notifications) {
            let lost = full.into_inner().into_iter().map(|lost| lost.subscriptions.len() as u64);
            self.outcomes.dropped.inc_by(lost.sum());
        }
    }

    /// The subscriptions that have ended since the last call.
    pub fn gone(&self) -> impl Iterator<Item = Gone> {
        self.gone.try_iter()
    }
}

struct Push {
    user: Index,
    subscription: Subscription,
    endpoint: Uri,
    payload: String,
    created: Instant,
    retries: usize,
}

type Attempt = LocalBoxFuture<'static, (Key, Push, Result<Answer, String>)>;

struct Worker {
    guard: Guard,
    contact: Option<String>,
    client: HttpClient,
    queue: Queue<Push>,
    report: blocking::Sender<Gone>,
    outcomes: Outcomes,
    failures: LogLimiter,
}

impl Worker {
    async fn run(mut self, mut incoming: mpsc::Receiver<Vec<Notification>>) {
        let mut attempts = FuturesUnordered::<Attempt>::new();
        let mut tick = tokio::time::interval(TICK);
        tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                batch = incoming.recv() => match batch {
                    Some(batch) => batch.into_iter().for_each(|notification| self.add(notification)),
                    None => return,
                },
                Some((key, push, answer)) = attempts.next() => self.finish(key, push, answer),
                _ = tick.tick() => {
                    self.queue.resume(Instant::now());
                    self.failures.log_overdue();
                }
            }
            while let Some((key, push)) = self.queue.next() {
                attempts.extend(self.attempt(key, push));
            }
        }
    }

    fn add(&mut self, mut notification: Notification) {
        let route = route(&notification);
        for subscription in std::mem::take(&mut notification.subscriptions) {
            // It may be from a backup, or from a servidor with other settings.
            let (endpoint, service) = match self.guard.check(&subscription.endpoint) {
                Ok(checked) => checked,
                Err(bad) => {
                    self.fail("endpoint", format_args!("an endpoint is refused: {bad}"));
                    continue;
                }
            };
            let Some(payload) = payload(&notification, &subscription.page, &subscription.language) else {
                self.fail("subscription", format_args!("{service}: the web app's address is too long"));
                continue;
            };
            let key = Key { service, browser: subscription.id, topic: topic(&subscription, &route) };
            let (user, created) = (notification.user, Instant::now());
            if !self
                .queue
                .add(key.clone(), Push { user, subscription, endpoint, payload, created, retries: 0 })
            {
                self.overflow(&key);
            }
        }
    }

    fn attempt(&mut self, key: Key, push: Push) -> Option<Attempt> {
        let Push { endpoint, subscription, payload, created, .. } = &push;
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        if created.elapsed() > MAX_AGE {
            self.overflow(&key);
        } else if let Some(request) =
            request(endpoint, subscription, &key.topic, payload, self.contact.as_deref(), now)
        {
            let answer = self.client.send(&key.service, request);
            return Some(Box::pin(async move { (key, push, answer.await) }));
        } else {
            self.fail("subscription", format_args!("{}: the browser's keys are not valid", key.service));
        }
        self.queue.finish(key, None);
        None
    }

    fn finish(&mut self, key: Key, push: Push, answer: Result<Answer, String>) {
        let retry = match answer {
            Ok(Answer { status, .. }) if status.is_success() => {
                self.outcomes.sent.inc();
                None
            }
            Ok(Answer { status: StatusCode::NOT_FOUND | StatusCode::GONE, .. }) => {
                self.outcomes.gone.inc();
                // The receiver is gone only while the process ends.
                let _ = self.report.send(Gone { user: push.user, id: push.subscription.id });
                None
            }
            Ok(answer) if answer.is_temporary() => {
                self.failures.happened("busy", format_args!("{}: {answer}", key.service));
                self.retry(push, answer.retry_after.unwrap_or_default())
            }
            Ok(answer) => {
                self.fail("refused", format_args!("{}: {answer}", key.service));
                None
            }
            Err(cause) => {
                self.failures.happened("unreachable", format_args!("{}: {cause}", key.service));
                self.retry(push, Duration::ZERO)
            }
        };
        self.queue.finish(key, retry);
    }

    fn retry(&self, push: Push, at_least: Duration) -> Option<(Instant, Push)> {
        let Some(pause) = RETRIES.get(push.retries).filter(|_| at_least <= MAX_RETRY_AFTER) else {
            self.outcomes.failed.inc();
            return None;
        };
        Some((Instant::now() + at_least.max(*pause), Push { retries: push.retries + 1, ..push }))
    }

    fn fail(&mut self, kind: &'static str, cause: std::fmt::Arguments<'_>) {
        self.outcomes.failed.inc();
        self.failures.happened(kind, cause);
    }

    fn overflow(&mut self, key: &Key) {
        self.outcomes.dropped.inc();
        self.failures.happened("dropped", format_args!("{}: too many pushes wait for it", key.service));
    }
}

fn log_failures(LogLine { kind, count, what }: LogLine) {
    tracing::warn!(count, reason = kind, example = what, "pushes failed");
}
