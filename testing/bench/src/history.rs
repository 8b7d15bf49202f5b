//! Measures long histories: reading a page, and how long an empty servidor takes to learn everything.

use std::cell::Cell;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use papo_kit::cluster::{Cluster, local};
use papo_kit::until;
use papo_service::Failure;
use papo_wire::names;
use papo_wire::reply::{Answer, Reply, Role};
use papo_wire::request::{Body, Conversation, PageRange, Request};
use serde::Serialize;

use crate::Bench;
use crate::clients::{Measurement, Run, run};
use crate::system::CHANNEL;
use crate::throughput::{is_ok, publish};

/// The number of clients that fill the channel.
const FILLERS: usize = 256;
/// The number of clients that write while an empty servidor learns.
const OTHERS: usize = 16;
/// How long the servidor may take.
const PATIENCE: Duration = Duration::from_secs(300);

/// Reading pages of 50 messages.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Pages {
    /// Messages in the channel.
    pub(crate) messages: u64,
    /// The median time to a page, in milliseconds.
    pub(crate) p50_ms: f64,
    /// The 99th percentile, in milliseconds.
    pub(crate) p99_ms: f64,
}

/// An empty servidor that learned the whole history while the others served.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct CatchUp {
    /// The entries in the log at the start.
    pub(crate) entries: u64,
    /// The time from its start until it was a voter again, in seconds.
    pub(crate) seconds: f64,
    /// The number of clients that wrote in the meantime.
    pub(crate) clients: usize,
    /// Their acknowledged writes per second.
    pub(crate) rate: f64,
    /// The longest time that one of them waited for an answer, in milliseconds.
    pub(crate) slowest_ms: f64,
    /// Their writes that were answered with an error.
    pub(crate) failed: u64,
}

/// Writes messages until the channel is long enough.
pub(crate) fn fill(system: &Cluster, bench: &Bench) -> Result<(), Failure> {
    let payload = publish("alguém", bench.settings.bytes);
    loop {
        let there = system.status("servidor-1").map_or(0, |status| status.applied);
        let missing = bench.settings.messages.saturating_sub(there);
        if missing == 0 {
            return Ok(());
        }
        eprintln!("papo bench: filling the channel, {there} of {} messages", bench.settings.messages);
        let stored = Cell::new(0);
        let measurement = Measurement {
            address: local(system.port("broker-1")),
            clients: FILLERS,
            warm_up: Duration::ZERO,
            duration: Duration::from_secs(10),
            pause: Duration::ZERO,
            request: &|_, _| payload.clone(),
            accept: &mut |answer, _| {
                let ok = is_ok(answer);
                stored.set(stored.get() + u64::from(ok));
                ok
            },
            enough: &|| stored.get() >= missing,
        };
        let run = run(bench, measurement)?;
        if stored.get() == 0 {
            let failed = run.failed;
            let text =
                format!("no messages were stored while filling the channel; {failed} answers were errors");
            return Err(Failure::failed(text));
        }
    }
}

pub(crate) fn measure(system: &Cluster, bench: &Bench) -> Result<Pages, Failure> {
    let last = system.status("servidor-1").map_or(1, |status| status.applied);
    let conversation = Conversation::Channel(names::refer(CHANNEL).map_err(Failure::failed)?);
    // Pages from all parts of the channel, spread by a multiplicative step.
    let request = |_: usize, n: u64| {
        let before = 100 + (n.wrapping_mul(2_654_435_761) % last.max(101));
        let page = PageRange::Before(before);
        Request::new(Body::history(conversation.clone(), page, 50)).encode()
    };
    let is_page = |answer: &[u8]| {
        let reply = Reply::decode(answer).ok().and_then(|reply| reply.answer.ok());
        matches!(reply, Some(Answer::History(page)) if !page.messages.is_empty())
    };
    let measurement = Measurement {
        address: local(system.port("broker-1")),
        clients: 1,
        warm_up: bench.settings.duration.min(Duration::from_millis(500)),
        duration: bench.settings.duration,
        pause: Duration::ZERO,
        request: &request,
        accept: &mut |answer, _| is_page(answer),
        enough: &|| false,
    };
    let run = run(bench, measurement)?;
    if run.failed > 0 {
        return Err(Failure::failed(format!("{} pages were not answered", run.failed)));
    }
    Ok(Pages {
        messages: last,
        p50_ms: run.latency.value_at_quantile(0.5) as f64 / 1e6,
        p99_ms: run.latency.value_at_quantile(0.99) as f64 / 1e6,
    })
}

pub(crate) fn catch_up(system: &mut Cluster, bench: &Bench) -> Result<CatchUp, Failure> {
    let name = system.follower();
    let entries = system.status(&name).map_or(0, |status| status.applied);
    let (broker, learned) = (local(system.port("broker-1")), AtomicBool::new(false));
    let payload = publish("alguém", bench.settings.bytes);
    let (run, seconds) = thread::scope(|scope| {
        let others = scope.spawn(|| -> Result<Run, Failure> {
            let measurement = Measurement {
                address: broker,
                clients: OTHERS,
                warm_up: Duration::ZERO,
                duration: PATIENCE,
                pause: Duration::ZERO,
                request: &|_, _| payload.clone(),
                accept: &mut |answer, _| is_ok(answer),
                enough: &|| learned.load(Ordering::Relaxed),
            };
            run(bench, measurement)
        });
        let seconds = learn(system, bench, &name, entries);
        learned.store(true, Ordering::Relaxed);
        (others.join().expect("a panic has ended the process"), seconds)
    });
    let (run, seconds) = (run?, seconds?);
    Ok(CatchUp {
        entries,
        seconds,
        clients: OTHERS,
        rate: run.rate,
        slowest_ms: run.latency.max() as f64 / 1e6,
        failed: run.failed,
    })
}

/// Returns how long a servidor with an empty disk takes to learn its `entries` entries again, in seconds.
fn learn(system: &mut Cluster, bench: &Bench, name: &str, entries: u64) -> Result<f64, Failure> {
    system.process(name).kill9();
    system.wipe_data(name);
    let start = Instant::now();
    system.process(name).start();
    until("the empty servidor is a voter again", PATIENCE, || {
        assert_eq!(system.process(name).ended(), None, "{name} ended:\n{}", system.log_tail(name, 20));
        let counts = system.status(name).filter(|s| s.applied >= entries && s.role == Role::Follower);
        (bench.shutdown.is_requested() || counts.is_some()).then_some(())
    });
    bench.go_on()?;
    Ok(start.elapsed().as_secs_f64())
}
