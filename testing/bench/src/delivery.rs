//! Measures how long a message takes from its author to a subscriber.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use papo_kit::cluster::{Cluster, local};
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::reply::Reply;
use papo_service::Failure;
use papo_transport::{Kind, Net, SocketOptions, ZmqContext, ZmqNet};
use serde::Serialize;

use crate::Bench;
use crate::clients::{Measurement, latencies, record, run};
use crate::connection::Server;
use crate::system::CHANNEL;
use crate::throughput::{Throughput, publish};

/// The number of clients that write, at half of their highest rate.
const CLIENTS: usize = 16;

/// The time from sending a message to its delivery.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Delivery {
    /// Writes per second during the measurement.
    pub(crate) rate: f64,
    /// The median, in milliseconds.
    pub(crate) p50_ms: f64,
    /// The 99th percentile, in milliseconds.
    pub(crate) p99_ms: f64,
    /// Acknowledged messages that were not delivered within a second.
    pub(crate) missed: u64,
}

pub(crate) fn measure(
    system: &Cluster,
    bench: &Bench,
    throughput: &[Throughput],
) -> Result<Delivery, Failure> {
    let settings = &bench.settings;
    let full = throughput.iter().find(|row| row.clients == CLIENTS).or(throughput.last());
    let half = full.map_or(1_000.0, |row| row.rate / 2.0);
    let proxy = local(system.port("proxy-1"));
    let stop = AtomicBool::new(false);
    let payload = publish("alguém", settings.bytes);
    let mut acknowledged: HashMap<u64, Instant> = HashMap::new();
    let (run, delivered) = thread::scope(|scope| {
        let subscriber = scope.spawn(|| subscribe(proxy, &stop));
        let measurement = Measurement {
            server: Server::Broker(local(system.port("broker-1"))),
            clients: CLIENTS,
            warm_up: settings.duration.min(Duration::from_secs(1)),
            duration: settings.duration,
            // After a stall, the measured rate may be so low that no client would write again.
            pause: Duration::from_secs_f64(CLIENTS as f64 / half).min(settings.duration),
            request: &|_, _| payload.clone(),
            accept: &mut |answer, sent| {
                let Ok(reply) = Reply::decode(answer) else { return false };
                acknowledged.insert(reply.index, sent);
                reply.answer.is_ok()
            },
            enough: &|| false,
        };
        let run = run(bench, measurement);
        // Messages that arrive later count as missed.
        bench.shutdown.wait_at_most(Duration::from_secs(1));
        stop.store(true, Ordering::Relaxed);
        (run, subscriber.join().expect("the subscriber does not panic"))
    });
    let (run, delivered) = (run?, delivered?);
    let mut latency = latencies();
    let mut missed = 0;
    // Messages from before the subscription took effect do not count.
    let first = delivered.keys().min().copied().unwrap_or(u64::MAX);
    for (index, sent) in acknowledged.iter().filter(|(index, _)| **index >= first) {
        match delivered.get(index) {
            Some(arrived) => record(&mut latency, arrived.saturating_duration_since(*sent)),
            None => missed += 1,
        }
    }
    Ok(Delivery {
        rate: run.rate,
        p50_ms: latency.value_at_quantile(0.5) as f64 / 1e6,
        p99_ms: latency.value_at_quantile(0.99) as f64 / 1e6,
        missed,
    })
}

fn subscribe(proxy: SocketAddr, stop: &AtomicBool) -> Result<HashMap<u64, Instant>, Failure> {
    let mut net = ZmqNet::new(&ZmqContext::new())?;
    let options = SocketOptions { receive_queue: 1_000_000, ..SocketOptions::default() };
    let socket = net.open(Kind::Subscribe, &options)?;
    net.subscribe(socket, CHANNEL.as_bytes());
    net.connect(socket, proxy)?;
    let (mut ready, mut delivered) = (Vec::new(), HashMap::new());
    while !stop.load(Ordering::Relaxed) {
        net.wait(Some(Duration::from_millis(100)), &mut ready);
        while let Some(frames) = net.receive(socket) {
            let at = Instant::now();
            if let [topic, payload] = frames.as_slice()
                && let Ok(Publication::Happened { record, .. }) = Publication::decode(topic, payload)
            {
                delivered.insert(record.index, at);
            }
        }
    }
    Ok(delivered)
}
