//! Measures how long an empty servidor takes to learn a long history.

use std::cell::Cell;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use papo_kit::cluster::{Cluster, local};
use papo_protocol::wire::reply::Role;
use papo_service::Failure;
use serde::Serialize;

use crate::Bench;
use crate::clients::{Measurement, Run, run};
use crate::connection::Server;
use crate::old_chat::patience;
use crate::system::require_running;
use crate::throughput::{is_ok, publish};

/// The number of clients that write while an empty servidor learns.
const OTHERS: usize = 16;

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

pub(crate) fn catch_up(system: &mut Cluster, bench: &Bench) -> Result<CatchUp, Failure> {
    let name = system.follower();
    let entries = system.status(&name).map_or(0, |status| status.applied);
    let (broker, learned) = (local(system.port("broker-1")), AtomicBool::new(false));
    let payload = publish("alguém", bench.settings.bytes);
    let (run, seconds) = thread::scope(|scope| {
        let others = scope.spawn(|| -> Result<Run, Failure> {
            // A rate needs an answer, which a stalled broker may give only afterwards.
            let is_answered = Cell::new(false);
            let measurement = Measurement {
                server: Server::Broker(broker),
                clients: OTHERS,
                warm_up: Duration::ZERO,
                duration: patience(entries),
                pause: Duration::ZERO,
                request: &|_, _| payload.clone(),
                accept: &mut |answer, _| {
                    is_answered.set(true);
                    is_ok(answer)
                },
                enough: &|| is_answered.get() && learned.load(Ordering::Relaxed),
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
    bench.until("the empty servidor is a voter again", patience(entries), || {
        require_running(system, name)?;
        // With the highest rank, it may take over between two looks.
        let votes = |role| matches!(role, Role::Follower | Role::Coordinator);
        Ok(system.status(name).is_some_and(|s| s.applied >= entries && votes(s.role)))
    })?;
    Ok(start.elapsed().as_secs_f64())
}
