use std::sync::atomic::Ordering;
use std::time::Duration;

use papo_service::Metrics;
use papo_transport::Audience;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use strum::VariantArray;

use crate::dispatcher::{Counters, Dropped, Gauges, Refusal, Retry};

/// The metrics of the broker.
#[derive(Debug)]
pub struct BrokerMetrics {
    requests: Family<Label, Counter>,
    retries: Family<Label, Counter>,
    dropped: Family<Label, Counter>,
    waited: Histogram,
    servidores: Family<Label, Gauge>,
    open: Gauge,
    waiting: Gauge,
    in_flight: Gauge,
    held: Gauge,
    connections: Gauge,
    refused_connections: Counter,
}

/// A label name and its value.
type Label = [(&'static str, &'static str); 1];

impl BrokerMetrics {
    /// Registers all metrics, at zero.
    pub fn new(metrics: &Metrics) -> Self {
        // 0.1 ms to 6.5 s: beyond the default deadline.
        let waited = Histogram::new(exponential_buckets(0.0001, 2.0, 17));
        let this = Self {
            requests: Family::default(),
            retries: Family::default(),
            dropped: Family::default(),
            waited,
            servidores: Family::default(),
            open: metrics.gauge("open_requests", "Requests without an answer"),
            waiting: metrics.gauge("waiting_requests", "Open requests that wait for a servidor with room"),
            in_flight: metrics.gauge("in_flight_tries", "Tries that servidores are expected to answer"),
            held: metrics.gauge("held_bytes", "Memory that open requests take, roughly"),
            connections: metrics.gauge("connections", "Clients that are connected"),
            refused_connections: metrics.counter(
                "refused_connections",
                "Clients turned away because too many files were open. If it grows, raise `ulimit -n`, or \
                 add brokers",
            ),
        };
        metrics.register(
            "requests",
            "Requests, by `outcome`. `answered`: a servidor answered, even with an error. `unknown`: \
                 no answer came, but it may have taken effect. Refused without effect: `malformed`, \
                 `too_large`, `too_fast`, `overloaded`, `stopping`, `unavailable`, `read_only`. A frame \
                 over 4 MiB ends its connection, and is not counted",
            this.requests.clone(),
        );
        metrics.register(
            "retries",
            "Tries after a request's first, by `reason`: the servidor before became `silent` or \
                 `withdrawn`, was too `slow`, asked to try `elsewhere`, or could not be reached \
                 (`unsent`)",
            this.retries.clone(),
        );
        metrics.register(
            "dropped",
            "Messages dropped, by `reason`: `nameless` (no way to answer), `bad_envelope` (invalid, \
                 from a servidor), `late` (a second or overdue answer), `too_many_servidores`, \
                 `client_gone` or `client_stuck` (it reads no answers)",
            this.dropped.clone(),
        );
        metrics.register(
            "request_duration_seconds",
            "From a request's arrival to its answer by a servidor",
            this.waited.clone(),
        );
        metrics.register(
            "servidores",
            "Servidores that have announced themselves, by `state`: `serving`, `read_only`, \
                 `draining` (takes no new requests), `withdrawn` (says that it cannot serve) or `silent`",
            this.servidores.clone(),
        );
        this.show(&Counters::default(), Gauges::default(), Audience::default());
        this
    }

    /// Notes how long a client waited for the answer of a servidor.
    pub(crate) fn answered(&self, waited: Duration) {
        self.waited.observe(waited.as_secs_f64());
    }

    /// Updates the metrics.
    pub(crate) fn show(&self, counters: &Counters, gauges: Gauges, clients: Audience) {
        set(&self.requests.get_or_create(&[("outcome", "answered")]), counters.answered);
        for &why in Refusal::VARIANTS {
            set(&self.requests.get_or_create(&[("outcome", why.into())]), counters.refused(why));
        }
        for &why in Retry::VARIANTS {
            set(&self.retries.get_or_create(&[("reason", why.into())]), counters.retried(why));
        }
        for &why in Dropped::VARIANTS {
            set(&self.dropped.get_or_create(&[("reason", why.into())]), counters.dropped(why));
        }
        let states = [
            ("serving", gauges.serving),
            ("draining", gauges.draining),
            ("withdrawn", gauges.withdrawn),
            ("read_only", gauges.read_only),
            ("silent", gauges.silent),
        ];
        for (state, number) in states {
            set_gauge(&self.servidores.get_or_create(&[("state", state)]), number);
        }
        set_gauge(&self.open, gauges.open);
        set_gauge(&self.waiting, gauges.waiting);
        set_gauge(&self.in_flight, gauges.in_flight);
        set_gauge(&self.held, gauges.bytes);
        set_gauge(&self.connections, clients.connected);
        set(&self.refused_connections, clients.refused);
    }
}

/// The dispatcher does the counting; the metric is a copy.
fn set(counter: &Counter, number: u64) {
    counter.inner().store(number, Ordering::Relaxed);
}

fn set_gauge(gauge: &Gauge, number: usize) {
    gauge.set(i64::try_from(number).unwrap_or(i64::MAX));
}
