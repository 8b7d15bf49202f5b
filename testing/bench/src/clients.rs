//! Plain clients. Each waits for its answer before it sends the next request.

use std::time::{Duration, Instant};

use hdrhistogram::Histogram;
use mio::{Events, Poll, Token};
use papo_service::Failure;

use crate::Bench;
use crate::connection::{Connection, Server};

/// The results of a run.
pub(crate) struct Run {
    /// Answers per second.
    pub(crate) rate: f64,
    /// The time from request to answer, in nanoseconds.
    pub(crate) latency: Histogram<u64>,
    /// The rate of the slowest client, relative to the mean. 1 is perfectly fair.
    pub(crate) fairness: f64,
    /// Answers that were not accepted.
    pub(crate) failed: u64,
}

struct Client {
    connection: Connection,
    sent: Instant,
    next: Instant,
    answered: u64,
}

/// The requests of a run.
pub(crate) struct Measurement<'a> {
    /// Where the clients connect.
    pub(crate) server: Server,
    /// The number of simultaneous clients.
    pub(crate) clients: usize,
    /// The time before the measurement, in which clients connect and caches fill.
    pub(crate) warm_up: Duration,
    /// The time of the measurement.
    pub(crate) duration: Duration,
    /// How long each client waits between its requests. Zero means that it does not wait.
    pub(crate) pause: Duration,
    /// Returns the request with this number of this client.
    pub(crate) request: &'a dyn Fn(usize, u64) -> Vec<u8>,
    /// Whether an answer is as expected. The second argument is the time at which the request was sent.
    pub(crate) accept: &'a mut dyn FnMut(&[u8], Instant) -> bool,
    /// Whether the run may end early.
    pub(crate) enough: &'a dyn Fn() -> bool,
}

/// Returns an empty histogram for nanoseconds, up to a minute.
pub(crate) fn latencies() -> Histogram<u64> {
    Histogram::new_with_bounds(1_000, 60_000_000_000, 3).expect("the bounds are in order")
}

pub(crate) fn record(latencies: &mut Histogram<u64>, took: Duration) {
    latencies.saturating_record(u64::try_from(took.as_nanos()).unwrap_or(u64::MAX));
}

/// How often a run checks whether it should end.
const LOOK: Duration = Duration::from_millis(100);
/// How often it checks that after its time.
const NAP: Duration = Duration::from_millis(1);
/// How long a run goes on when its time is over and no request was answered.
const PATIENCE: Duration = Duration::from_secs(30);

/// Runs all clients on this thread. A run lasts longer than planned if nothing was answered in its time.
pub(crate) fn run(bench: &Bench, measurement: Measurement<'_>) -> Result<Run, Failure> {
    let Measurement { server, clients, warm_up, duration, pause, request, accept, enough } = measurement;
    let mut poll = Poll::new()?;
    let (mut events, mut buffer) = (Events::with_capacity(1024), vec![0; 64 << 10]);
    let start = Instant::now();
    let mut all = Vec::with_capacity(clients);
    for number in 0..clients {
        let connection = Connection::open(server, poll.registry(), Token(number))?;
        all.push(Client { connection, sent: start, next: start, answered: 0 });
    }
    let mut waiting: Vec<usize> = (0..clients).collect();
    let (counts_from, until) = (start + warm_up, start + warm_up + duration);
    let mut latency = latencies();
    let mut failed = 0;
    let ended = loop {
        bench.go_on()?;
        let now = Instant::now();
        let is_answered = || all.iter().any(|client| client.answered > 0);
        if enough() || now >= until + PATIENCE || (now >= until && is_answered()) {
            break now;
        }
        let mut nap = LOOK.min(until.max(now + NAP) - now);
        for number in std::mem::take(&mut waiting) {
            let client = &mut all[number];
            if client.next > now {
                nap = nap.min(client.next - now);
                waiting.push(number);
            } else {
                client.sent = now;
                client.connection.send(&request(number, client.answered))?;
            }
        }
        poll.poll(&mut events, Some(nap))?;
        for event in &events {
            let Token(number) = event.token();
            let client = &mut all[number];
            client.connection.flush()?;
            let Some(answer) = client.connection.receive(&mut buffer)? else { continue };
            let now = Instant::now();
            client.next = if pause.is_zero() { now } else { client.sent.max(now - pause) + pause };
            waiting.push(number);
            failed += u64::from(!accept(&answer, client.sent));
            if now >= counts_from {
                client.answered += 1;
                record(&mut latency, now.duration_since(client.sent));
            }
        }
    };
    let counted = ended.saturating_duration_since(counts_from).as_secs_f64();
    let total: u64 = all.iter().map(|client| client.answered).sum();
    if total == 0 && !enough() {
        return Err(Failure::failed(format!("{server:?} answered no client")));
    }
    let least = all.iter().map(|client| client.answered).min().unwrap_or(0);
    let mean = total as f64 / clients as f64;
    Ok(Run {
        rate: if counted > 0.0 { total as f64 / counted } else { 0.0 },
        latency,
        fairness: if mean > 0.0 { least as f64 / mean } else { 0.0 },
        failed,
    })
}
