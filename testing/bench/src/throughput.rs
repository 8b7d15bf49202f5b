//! Measures acknowledged writes per second, and compares them with the echo limit.

use std::time::Duration;

use papo_client::Operation;
use papo_client::operation::SendToChannel;
use papo_kit::cluster::{Cluster, local};
use papo_protocol::wire::names;
use papo_protocol::wire::request::Request;
use papo_service::Failure;
use serde::Serialize;

use crate::Bench;
use crate::clients::{Measurement, Run, run};
use crate::connection::Server;
use crate::echo::EchoLimit;
use crate::system::CHANNEL;

/// A row of the table.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Throughput {
    /// The number of simultaneous clients.
    pub(crate) clients: usize,
    /// Acknowledged writes per second.
    pub(crate) rate: f64,
    /// The rate relative to the echo limit.
    pub(crate) ratio: f64,
    /// The median time to an acknowledgement, in milliseconds.
    pub(crate) p50_ms: f64,
    /// The 99th percentile, in milliseconds.
    pub(crate) p99_ms: f64,
    /// The rate of the slowest client, relative to the mean.
    pub(crate) fairness: f64,
    /// Writes that were answered with an error.
    pub(crate) failed: u64,
}

/// Measures the throughput for each number of clients.
pub(crate) fn measure(
    system: &Cluster,
    bench: &Bench,
    echo: &[EchoLimit],
) -> Result<Vec<Throughput>, Failure> {
    let settings = &bench.settings;
    let mut rows = Vec::new();
    for (&clients, echo) in settings.clients.iter().zip(echo) {
        let run = write(system, bench, clients)?;
        rows.push(Throughput {
            clients,
            rate: run.rate,
            ratio: run.rate / echo.rate,
            p50_ms: run.latency.value_at_quantile(0.5) as f64 / 1e6,
            p99_ms: run.latency.value_at_quantile(0.99) as f64 / 1e6,
            fairness: run.fairness,
            failed: run.failed,
        });
    }
    Ok(rows)
}

/// Lets this many clients write as fast as they are answered.
pub(crate) fn write(system: &Cluster, bench: &Bench, clients: usize) -> Result<Run, Failure> {
    let settings = &bench.settings;
    let payload = publish("alguém", settings.bytes);
    let measurement = Measurement {
        server: Server::Broker(local(system.port("broker-1"))),
        clients,
        warm_up: settings.duration / 5,
        duration: settings.duration,
        pause: Duration::ZERO,
        request: &|_, _| payload.clone(),
        accept: &mut |answer, _| is_ok(answer),
        enough: &|| false,
    };
    run(bench, measurement)
}

/// Returns a plain client's request to publish a message, without an id as in the old system.
pub(crate) fn publish(user: &str, bytes: usize) -> Vec<u8> {
    let operation = Operation::from(SendToChannel::new(CHANNEL.into(), "x".repeat(bytes).into()));
    let author = names::refer(user).ok();
    Request { author, ..Request::new(operation.into()) }.encode()
}

/// Whether an answer acknowledges a published message.
pub(crate) fn is_ok(answer: &[u8]) -> bool {
    const SAID: &[u8] = b"Mensagem publicada.";
    answer.windows(SAID.len()).any(|window| window == SAID)
}
