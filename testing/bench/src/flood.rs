//! Measures how much one client that sends as fast as it can, without waiting for answers, slows down the others.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use papo_kit::cluster::{Cluster, local};
use papo_service::Failure;
use papo_transport::{Kind, Net, SocketOptions, ZmqContext, ZmqNet};
use serde::Serialize;

use crate::Bench;
use crate::clients::{Measurement, Run, latencies, run};
use crate::connection::Server;
use crate::throughput::{is_ok, publish};

/// The number of other clients, and their total messages per second. This is a lively chat with some thousand people.
const CLIENTS: usize = 16;
const RATE: f64 = 500.0;
/// Calm and flooded measurements alternate, so that other work on the machine affects both. Measurements of fewer seconds have fewer.
const ROUNDS: u64 = 3;
/// Long enough for the flooding client to use up its allowance for bursts. Shorter in a measurement of less.
const WARM_UP: Duration = Duration::from_secs(2);

/// The effect of one flooding client on the others.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Flood {
    /// Requests per second that the flooding client could send.
    pub(crate) rate: f64,
    /// The 99th percentile of the others' writes without the flood, in milliseconds.
    pub(crate) calm_p99_ms: f64,
    /// The 99th percentile of the others' writes during the flood, in milliseconds.
    pub(crate) flooded_p99_ms: f64,
    /// Writes of the others that were answered with an error.
    pub(crate) failed: u64,
}

pub(crate) fn measure(system: &Cluster, bench: &Bench) -> Result<Flood, Failure> {
    let broker = local(system.port("broker-1"));
    let (mut calm, mut flooded) = (latencies(), latencies());
    let (mut failed, mut sent) = (0, 0);
    let rounds = bench.settings.duration.as_secs().clamp(1, ROUNDS);
    for _ in 0..rounds {
        let run = write(bench, broker)?;
        calm += run.latency;
        failed += run.failed;
        let stop = AtomicBool::new(false);
        let (run, poured) = thread::scope(|scope| {
            let flood = scope.spawn(|| pour(broker, bench.settings.bytes, &stop));
            let run = write(bench, broker);
            stop.store(true, Ordering::Relaxed);
            (run, flood.join().expect("the flood does not panic"))
        });
        let run = run?;
        flooded += run.latency;
        failed += run.failed;
        sent += poured?;
    }
    let p99_ms = |latency: &hdrhistogram::Histogram<u64>| latency.value_at_quantile(0.99) as f64 / 1e6;
    let seconds = (warm_up(bench) + bench.settings.duration).as_secs_f64() * rounds as f64;
    Ok(Flood {
        rate: sent as f64 / seconds,
        calm_p99_ms: p99_ms(&calm),
        flooded_p99_ms: p99_ms(&flooded),
        failed,
    })
}

fn warm_up(bench: &Bench) -> Duration {
    WARM_UP.min(bench.settings.duration)
}

/// Writes like a lively chat.
pub(crate) fn write(bench: &Bench, broker: SocketAddr) -> Result<Run, Failure> {
    let payload = publish("alguém", bench.settings.bytes);
    let measurement = Measurement {
        server: Server::Broker(broker),
        clients: CLIENTS,
        warm_up: warm_up(bench),
        duration: bench.settings.duration,
        pause: Duration::from_secs_f64(CLIENTS as f64 / RATE),
        request: &|_, _| payload.clone(),
        accept: &mut |answer, _| is_ok(answer),
        enough: &|| false,
    };
    run(bench, measurement)
}

/// Sends requests until `stop` is set. Returns how many the connection accepted.
fn pour(broker: SocketAddr, bytes: usize, stop: &AtomicBool) -> Result<usize, Failure> {
    let mut net = ZmqNet::new(&ZmqContext::new())?;
    let socket = net.open(Kind::Dealer, &SocketOptions::default())?;
    net.connect(socket, broker)?;
    let payload = publish("enchente", bytes);
    let (mut sent, mut ready) = (0, Vec::new());
    while !stop.load(Ordering::Relaxed) {
        sent += (0..1000).take_while(|_| net.send(socket, vec![Vec::new(), payload.clone()]).is_ok()).count();
        net.wait(Some(Duration::from_millis(1)), &mut ready);
        while net.receive(socket).is_some() {}
    }
    Ok(sent)
}
