//! Metrics and rate-limited logs.

use std::fmt::Display;

use papo_protocol::wire::referencia::ReferenciaRequest;
use papo_service::{LogLimiter, LogLine, Metrics};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;

#[derive(Debug)]
pub(crate) struct Counters {
    requests: Family<[(&'static str, &'static str); 1], Counter>,
    bad_input: Counter,
    refused: Counter,
    unanswered: Counter,
    live: Gauge,
    known: Gauge,
    nonsense: LogLimiter,
    refusals: LogLimiter,
}

const SERVICES: [&str; 3] = ["rank", "heartbeat", "list"];

impl Counters {
    pub(crate) fn new(metrics: &Metrics) -> Self {
        let requests = Family::default();
        metrics.register(
            "requests",
            "Valid requests, by `service`: `rank`, `heartbeat` or `list`",
            requests.clone(),
        );
        for service in SERVICES {
            drop(requests.get_or_create(&[("service", service)]));
        }
        Self {
            requests,
            bad_input: metrics.counter("bad_input", "Malformed messages"),
            refused: metrics.counter("refused", "Requests that were refused"),
            unanswered: metrics.counter("unanswered", "Answers whose receiver was gone"),
            live: metrics.gauge("live_servidores", "Servidores heard of lately"),
            known: metrics.gauge("known_servidores", "Servidores that have a rank"),
            nonsense: LogLimiter::new(log_nonsense),
            refusals: LogLimiter::new(log_refusals),
        }
    }

    pub(crate) fn request(&self, request: &ReferenciaRequest) {
        self.requests.get_or_create(&[("service", service(request))]).inc();
    }

    /// Counts a malformed message, and logs it, rate-limited.
    pub(crate) fn bad(&mut self, reason: &'static str, what: impl Display) {
        self.bad_input.inc();
        self.nonsense.happened(reason, what);
    }

    /// Counts a refused request, and logs it, rate-limited.
    pub(crate) fn refused(&mut self, request: &ReferenciaRequest, why: &str) {
        self.refused.inc();
        let what = format_args!("{request:?}: {why}");
        self.refusals.happened(service(request), what);
    }

    /// Writes the log lines that rate limiting has held back.
    pub(crate) fn log_overdue(&mut self) {
        self.nonsense.log_overdue();
        self.refusals.log_overdue();
    }

    pub(crate) fn unanswered(&self) {
        self.unanswered.inc();
    }

    pub(crate) fn population(&self, (live, known): (usize, usize)) {
        self.live.set(live as i64);
        self.known.set(known as i64);
    }
}

fn service(request: &ReferenciaRequest) -> &'static str {
    match request {
        ReferenciaRequest::Rank { .. } => "rank",
        ReferenciaRequest::Heartbeat { .. } => "heartbeat",
        ReferenciaRequest::List => "list",
    }
}

fn log_nonsense(LogLine { kind, count, what }: LogLine) {
    tracing::warn!(count, reason = kind, error = what, "bad input");
}

fn log_refusals(LogLine { kind, count, what }: LogLine) {
    tracing::warn!(count, service = kind, example = what, "refused");
}
