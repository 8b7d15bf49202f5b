//! Tests the promises of the chat while its processes are killed and frozen, and lose their disks (see `tests`).

use std::time::Duration;

use papo_kit::audit::Ledger;
use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::{
    Expectations, LoadRecord, LoadSettings, Observations, PlainClient, PlainReply, Timeline, until,
};
use serde_json::Value;

/// The longest pause that tests allow. P7 promises a second, but the machine may run other things. The benchmark measures
/// exactly. These tests only detect clients that wait for the deadlines of two brokers, 5 s each.
const LONGEST: Duration = Duration::from_secs(10);

/// A broker answers everything within 5 s, if only with an error. A retry before that could take effect besides the first attempt.
const ANSWER: Duration = Duration::from_secs(8);

/// Retries a request until it is answered.
#[track_caller]
pub fn ask(asker: &mut PlainClient, service: &str, data: &Value) -> PlainReply {
    until(&format!("`{service}` is answered"), PATIENCE, || asker.ask(service, data, ANSWER))
}

/// Clients that talk to a cluster, for tests. Operations that fail panic.
#[derive(Debug)]
pub struct Load {
    load: papo_kit::Load,
    timeline: Timeline,
}

impl Load {
    /// Starts a light load, which also suits debug builds on a busy machine.
    #[track_caller]
    pub fn start(cluster: &Cluster) -> Self {
        let timeline = Timeline::start();
        let settings = LoadSettings { clients: 6, rate: 150.0, plain: 2, ..LoadSettings::default() };
        let load = papo_kit::Load::start(cluster.reach(), &settings, &timeline).expect("threads can be made");
        Self { load, timeline }
    }

    /// Waits until `count` more messages were acknowledged.
    #[track_caller]
    pub fn wait_for_more(&self, count: u64) {
        self.load.wait_for_more(count, PATIENCE).unwrap_or_else(|error| panic!("{error}"));
    }

    /// Ends the load: clients settle their open requests, and are shown what they missed.
    #[track_caller]
    pub fn finish(self) -> Ledger {
        self.end().ledger
    }

    /// Like [`Load::finish`], but panics if a message failed or a client waited for too long. If only one service is gone,
    /// clients must not notice (P7).
    #[track_caller]
    pub fn finish_unharmed(self) -> Ledger {
        let timeline = self.timeline.clone();
        let load = self.end();
        let seen = Observations { timeline, load, watched: Default::default(), read: Default::default() };
        let figures = seen.judge("load", None, &Expectations::default()).evidence.figures;
        println!("{figures:?}");
        assert!(seen.load.failures.is_empty(), "messages failed: {:#?}", seen.load.failures);
        assert!(figures.pause_ms < Some(LONGEST.as_millis() as u64), "a pause was too long: {figures:?}");
        seen.load.ledger
    }

    #[track_caller]
    fn end(self) -> LoadRecord {
        let load = self.load.finish(PATIENCE).expect("it can be written down");
        assert!(load.troubles.is_empty(), "{:#?}", load.troubles);
        load
    }
}
