//! How long messages take from their sending to a screen.

use std::collections::HashMap;
use std::fmt;
use std::time::Duration;

use hdrhistogram::Histogram;
use papo_protocol::log::Index;
use serde::Serialize;

use crate::clients::{latencies, record};

/// The number of slow messages that a report lists.
const LISTED: usize = 5;

/// The deliveries of one kind of message.
pub(super) struct Timings {
    deliveries: Histogram<u64>,
    messages: HashMap<Index, Trace>,
}

/// The deliveries of one message. A late first one shows a wait on its way, and a late last one a wait among its readers.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Trace {
    /// When it was sent, since the company began to work.
    sent_s: f64,
    is_reply: bool,
    screens: u64,
    first_ms: f64,
    last_ms: f64,
}

/// The time from sending a message to its arrival at a page, over all deliveries.
#[derive(Clone, Debug, Default, Serialize)]
pub(super) struct Latency {
    messages: usize,
    deliveries: u64,
    p50_ms: f64,
    pub(super) p99_ms: f64,
    pub(super) slowest: Vec<Trace>,
}

impl Default for Timings {
    fn default() -> Self {
        Self { deliveries: latencies(), messages: HashMap::new() }
    }
}

impl Timings {
    /// Notes a delivery of a message that was `sent` this long after the company began to work.
    pub(super) fn add(&mut self, index: Index, is_reply: bool, sent: Duration, took: Duration) {
        record(&mut self.deliveries, took);
        let ms = took.as_secs_f64() * 1e3;
        let first = Trace { sent_s: sent.as_secs_f64(), is_reply, screens: 0, first_ms: ms, last_ms: ms };
        let trace = self.messages.entry(index).or_insert(first);
        trace.screens += 1;
        trace.last_ms = ms;
    }

    pub(super) fn messages(&self) -> usize {
        self.messages.len()
    }

    pub(super) fn latency(&self) -> Latency {
        let [p50_ms, p99_ms] =
            [0.5, 0.99].map(|quantile| self.deliveries.value_at_quantile(quantile) as f64 / 1e6);
        let mut slowest: Vec<Trace> = self.messages.values().copied().collect();
        slowest.sort_by(|one, other| other.last_ms.total_cmp(&one.last_ms));
        slowest.truncate(LISTED);
        Latency { messages: self.messages(), deliveries: self.deliveries.len(), p50_ms, p99_ms, slowest }
    }
}

impl fmt::Display for Latency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.1}, {:.1} ({})", self.p50_ms, self.p99_ms, self.messages)
    }
}

impl fmt::Display for Trace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { sent_s, is_reply, screens, first_ms, last_ms } = self;
        let kind = if *is_reply { "reply" } else { "message" };
        write!(
            f,
            "a {kind} at {sent_s:.2} s reached {screens} screens after {first_ms:.1} to {last_ms:.1} ms"
        )
    }
}
