//! Measures acknowledged writes per second through a gateway's HTTP API, and compares them with the same writes over ZeroMQ.

use std::cell::RefCell;
use std::time::Duration;

use papo_client::Operation;
use papo_client::operation::SendToChannel;
use papo_kit::cluster::{Cluster, Gateway, local};
use papo_protocol::wire::request::Request;
use papo_service::Failure;
use serde::Serialize;
use serde_json::json;

use crate::Bench;
use crate::clients::{Measurement, run};
use crate::connection::Server;
use crate::system::CHANNEL;
use crate::throughput::is_ok;

/// The number of simultaneous clients, unless the settings ask only for fewer.
const CLIENTS: usize = 64;

/// The results for the API.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Api {
    /// The number of simultaneous clients of each kind.
    pub(crate) clients: usize,
    /// Acknowledged writes per second at a broker.
    pub(crate) zeromq_rate: f64,
    /// Acknowledged writes per second at the gateway.
    pub(crate) http_rate: f64,
    /// The second rate relative to the first.
    pub(crate) ratio: f64,
    /// The median time to an acknowledgement over HTTP, in milliseconds.
    pub(crate) p50_ms: f64,
    /// The 99th percentile, in milliseconds.
    pub(crate) p99_ms: f64,
    /// Writes of both kinds that were answered with an error.
    pub(crate) failed: u64,
}

/// Both kinds of clients publish with the same tokens, in turns of about a second, because a machine's speed varies. The result is
/// that of the median pair. Servidores limit each account, so there are many.
pub(crate) fn measure(system: &Cluster, bench: &Bench) -> Result<Api, Failure> {
    let settings = &bench.settings;
    let clients = settings.clients.iter().max().map_or(CLIENTS, |most| CLIENTS.min(*most));
    let gateway =
        Gateway::start(system, "gateway-api", &["--requests-per-token=0", "--requests-per-address=0"]);
    let owner = gateway.session("programadora");
    let tokens: Vec<_> =
        (0..CLIENTS).map(|number| gateway.token(&owner, Some(&format!("bot{number}")))).collect();
    let text = "x".repeat(settings.bytes);
    let body = json!({ "channel": CHANNEL, "message": text }).to_string();
    let http = |token: &str| {
        let request = format!(
            "POST /api/v1/publish HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer {token}\r\n\
             content-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        request.into_bytes()
    };
    let zeromq = |token: &str| {
        let operation = Operation::from(SendToChannel::new(CHANNEL.into(), text.as_str().into()));
        Request { session: Some(token.to_owned()), ..Request::new(operation.into()) }.encode()
    };
    let turns = settings.duration.as_secs().max(1) as u32;
    let write = |server, encode: &dyn Fn(&str) -> Vec<u8>| {
        let requests: Vec<_> = tokens.iter().map(|token| encode(token)).collect();
        let requests = RefCell::new(requests.iter().cycle());
        let measurement = Measurement {
            server,
            clients,
            warm_up: settings.duration / turns / 5,
            duration: settings.duration / turns,
            pause: Duration::ZERO,
            request: &|_, _| requests.borrow_mut().next().cloned().unwrap_or_default(),
            accept: &mut |answer, _| is_ok(answer),
            enough: &|| false,
        };
        run(bench, measurement)
    };
    let (broker, api) =
        (Server::Broker(local(system.port("broker-1"))), Server::Gateway(local(gateway.port())));
    let pair = |_| Ok((write(broker, &zeromq)?, write(api, &http)?));
    let mut pairs = (0..turns).map(pair).collect::<Result<Vec<_>, Failure>>()?;
    pairs.sort_by(|a, b| (a.1.rate / a.0.rate).total_cmp(&(b.1.rate / b.0.rate)));
    let (zeromq, http) = &pairs[pairs.len() / 2];
    Ok(Api {
        clients,
        zeromq_rate: zeromq.rate,
        http_rate: http.rate,
        ratio: http.rate / zeromq.rate,
        p50_ms: http.latency.value_at_quantile(0.5) as f64 / 1e6,
        p99_ms: http.latency.value_at_quantile(0.99) as f64 / 1e6,
        failed: pairs.iter().map(|(zeromq, http)| zeromq.failed + http.failed).sum(),
    })
}
