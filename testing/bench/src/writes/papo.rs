//! Papo with plain REQ sockets of libzmq as its clients. They cost more than those of `clients`, but are what other programs use.

use std::time::{Duration, Instant};

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, local};
use papo_kit::{PlainClient, PlainReply};
use papo_service::Failure;
use serde_json::json;

use super::turn::{self, Load, System};
use crate::system::{CHANNEL, entries};
use crate::{Bench, clients, footprint};

const USER: &str = "escritora";
/// How often waiting clients check for an interrupt, in milliseconds.
const LOOK_MS: i64 = 100;

/// The services of `papo local`.
pub(crate) struct Papo {
    gateway: Gateway,
    cluster: Cluster,
}

impl Papo {
    pub(crate) fn new(cluster: Cluster) -> Result<Self, Failure> {
        let login = PlainClient::new(cluster.port("broker-1")).settle("login", &json!({"user": USER}));
        if !login.is_ok() {
            return Err(Failure::failed(format!("the writer cannot log in: {}", login.description())));
        }
        Ok(Self { gateway: Gateway::start(&cluster, "gateway-1", &[]), cluster })
    }

    /// Returns the confirmed writes per second of one turn.
    pub(crate) fn rate(&mut self, bench: &Bench, clients: usize) -> Result<f64, Failure> {
        Ok(turn::take(bench, self, clients)?.rate)
    }

    fn connect(&self, clients: usize) -> zmq::Result<Vec<zmq::Socket>> {
        let context = zmq::Context::new();
        let open = |_| {
            let socket = context.socket(zmq::REQ)?;
            socket.set_linger(0)?;
            socket.connect(&format!("tcp://{}", local(self.cluster.port("broker-1"))))?;
            Ok(socket)
        };
        (0..clients).map(open).collect()
    }
}

impl System for Papo {
    fn write(&mut self, bench: &Bench, clients: usize, duration: Duration) -> Result<Load, Failure> {
        let sockets = self
            .connect(clients)
            .map_err(|error| Failure::failed(format!("libzmq cannot open {clients} sockets: {error}")))?;
        let before = entries(&self.cluster, bench)?;
        // One write of each client completes its handshake before the clock starts.
        write(bench, &sockets, Duration::ZERO)?;
        let load = write(bench, &sockets, duration)?;
        bench.until("the log has as many new entries as were confirmed", PATIENCE, || {
            Ok(entries(&self.cluster, bench)? >= before + load.confirmed)
        })?;
        Ok(load)
    }

    fn ticks(&mut self) -> Result<u64, Failure> {
        self.cluster.processes().chain([self.gateway.process()]).map(|it| footprint::ticks(it)).sum()
    }
}

/// Runs all clients on this thread. Each writes at least once.
fn write(bench: &Bench, sockets: &[zmq::Socket], duration: Duration) -> Result<Load, Failure> {
    let message = "x".repeat(bench.settings.bytes);
    let data = json!({
        "user": USER, "channel": CHANNEL, "message": message, "timestamp": "2026-01-01T12:00:00.000001", "clock": 1,
    });
    let request = rmp_serde::to_vec_named(&json!({"service": "publish", "data": data}))?;
    let send = |socket: &zmq::Socket| {
        let now = Instant::now();
        socket.send(request.as_slice(), 0).map(|()| now)
    };
    let mut polled: Vec<_> = sockets.iter().map(|socket| socket.as_poll_item(zmq::POLLIN)).collect();
    let (mut latencies, mut failed, mut refusal) = (clients::latencies(), 0, String::new());
    let (mut waiting, mut counted) = (sockets.len(), duration);

    let (ticks, began) = (footprint::own_ticks()?, Instant::now());
    let mut sent = sockets.iter().map(send).collect::<Result<Vec<_>, _>>()?;
    while waiting > 0 {
        let outcome = zmq::poll(&mut polled, LOOK_MS);
        bench.go_on()?;
        outcome?;
        if began.elapsed() > duration + PATIENCE {
            return Err(Failure::failed(format!("{waiting} clients got no answer within {PATIENCE:?}")));
        }
        for client in (0..sockets.len()).filter(|client| polled[*client].is_readable()) {
            let reply: PlainReply = rmp_serde::from_slice(&sockets[client].recv_msg(0)?)?;
            let now = Instant::now();
            if reply.is_ok() {
                clients::record(&mut latencies, now - sent[client]);
                counted = counted.max(now - began);
            } else {
                failed += 1;
                refusal = reply.data.to_string();
            }
            if now - began < duration {
                sent[client] = send(&sockets[client])?;
            } else {
                waiting -= 1;
            }
        }
    }
    if latencies.is_empty() {
        return Err(Failure::failed(format!("Papo confirmed no write: {refusal}")));
    }
    Ok(Load {
        confirmed: latencies.len(),
        failed,
        seconds: counted.as_secs_f64(),
        p50_ms: latencies.value_at_quantile(0.5) as f64 / 1e6,
        p99_ms: latencies.value_at_quantile(0.99) as f64 / 1e6,
        clients_processor_s: footprint::seconds(footprint::own_ticks()? - ticks),
    })
}
