//! Tests the promises of the chat while its processes are killed and frozen, and lose their disks (see `tests`).

use std::time::Duration;

use papo_kit::audit::Ledger;
use papo_kit::cluster::{Cluster, PATIENCE, Shape, local};
use papo_kit::{LoadRecord, LoadSettings, PlainClient, PlainReply, Timeline, until};
use serde_json::Value;

/// A broker answers everything within 5 s, if only with an error. A retry before that could take effect besides the first attempt.
const ANSWER: Duration = Duration::from_secs(8);

/// Retries a request until it is answered.
#[track_caller]
pub fn ask(asker: &mut PlainClient, service: &str, data: &Value) -> PlainReply {
    until(&format!("`{service}` is answered"), PATIENCE, || asker.ask(service, data, ANSWER))
}

/// Starts a cluster for [`Load::finish_unharmed`]. Its brokers wait as long as the test does. Usually they answer with an error after
/// 5 s, so a machine that stalls for that long would fail a message.
#[track_caller]
pub fn patient_cluster() -> Cluster {
    let shape = Shape::default();
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    for broker in shape.brokers() {
        cluster.process(&broker).add_arguments(&[format!("--deadline={}s", PATIENCE.as_secs())]);
    }
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

/// Clients that talk to a cluster, for tests. Operations that fail panic.
#[derive(Debug)]
pub struct Load {
    load: papo_kit::Load,
}

impl Load {
    /// Starts a light load, which also suits debug builds on a busy machine.
    #[track_caller]
    pub fn start(cluster: &Cluster) -> Self {
        Self::with_files(cluster, 0.0)
    }

    /// Like [`Load::start`], and one more client uploads this many files a second while the cluster offers files.
    #[track_caller]
    pub fn with_files(cluster: &Cluster, files: f64) -> Self {
        let timeline = Timeline::start();
        let settings = LoadSettings {
            clients: 6,
            rate: 150.0,
            plain: 2,
            files,
            deadline: PATIENCE,
            ..LoadSettings::default()
        };
        let load = papo_kit::Load::start(cluster.reach(), &settings, &timeline).expect("threads can be made");
        Self { load }
    }

    /// Waits until `count` more messages were acknowledged.
    #[track_caller]
    pub fn wait_for_more(&self, count: u64) {
        self.load.wait_for_more(count, PATIENCE).unwrap_or_else(|error| panic!("{error}"));
    }

    /// Waits until `count` more files were confirmed.
    #[track_caller]
    pub fn wait_for_files(&self, count: u64) {
        let wanted = self.load.confirmed_files() + count;
        until("more files are confirmed", PATIENCE, || (self.load.confirmed_files() >= wanted).then_some(()));
    }

    /// Ends the load: clients settle their open requests, and are shown what they missed.
    #[track_caller]
    pub fn finish(self) -> Ledger {
        self.end().ledger
    }

    /// Like [`Load::finish`], but panics if a message failed. If only one service is gone, clients must not notice (P7). The
    /// simulator checks how long they wait, in virtual time. Use a [`patient_cluster`].
    #[track_caller]
    pub fn finish_unharmed(self) -> Ledger {
        let load = self.end();
        assert!(load.failures.is_empty(), "messages failed: {:#?}", load.failures);
        load.ledger
    }

    #[track_caller]
    fn end(self) -> LoadRecord {
        let load = self.load.finish(PATIENCE).expect("it can be written down");
        assert!(load.troubles.is_empty(), "{:#?}", load.troubles);
        load
    }
}
