//! Measures what clients notice when a process is killed. They can switch to another broker and another proxy.

use std::time::Duration;

use papo_kit::audit::Event;
use papo_kit::cluster::{Cluster, PATIENCE, Shape};
use papo_kit::{CausedFault, Examination, Expectations, LoadRecord, LoadSettings, Proof};
use papo_service::Failure;
use serde::Serialize;

use crate::Bench;
use crate::system;

/// The least time of observation after a kill. It is longer than a client waits before it tries another broker.
const AFTER: Duration = Duration::from_secs(2);
/// The number of messages that must be acknowledged before the next kill.
const MORE: u64 = 50;

/// The effect of one kill.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Outage {
    /// What was killed: its role, and the service's name.
    pub(crate) killed: String,
    /// The longest time that one client had no acknowledgement afterwards, in milliseconds.
    pub(crate) acknowledgements_ms: u64,
    /// The longest time that no message was shown to any follower afterwards, in milliseconds.
    pub(crate) deliveries_ms: u64,
    /// The time until another servidor coordinated, in milliseconds, if the coordinator was killed.
    pub(crate) coordinator_ms: Option<u64>,
    /// Messages that were not acknowledged.
    pub(crate) failed: u64,
}

/// Kills one process after the other, in a separate system with two brokers and two proxies.
pub(crate) fn measure(bench: &Bench) -> Result<Vec<Outage>, Failure> {
    let mut cluster = system::start_as(Shape::default(), bench)?;
    let parts = ["the coordinator", "a follower", "a broker in use", "a proxy in use"];
    parts.into_iter().map(|part| one(&mut cluster, bench, part)).collect()
}

fn one(cluster: &mut Cluster, bench: &Bench, part: &str) -> Result<Outage, Failure> {
    bench.go_on()?;
    let load = LoadSettings { plain: 0, duplicate_share: 0.0, ..LoadSettings::default() };
    let failed = |error: papo_kit::ExaminationError| Failure::failed(error.to_string());
    let examination = Examination::begin(cluster.reach(), &load, PATIENCE).map_err(failed)?;
    let name = match part {
        "the coordinator" => cluster.coordinator(),
        "a follower" => cluster.follower(),
        // Sessions are spread over the brokers, so half of them use this one. They subscribe to all proxies.
        "a broker in use" => "broker-1".to_owned(),
        _ => "proxy-1".to_owned(),
    };
    let killed = examination.timeline.now();
    cluster.process(&name).kill9();
    bench.shutdown.wait_at_most(AFTER.max(bench.settings.duration));
    examination.load.wait_for_more(MORE, PATIENCE).map_err(|error| failed(error.into()))?;
    cluster.start_all();
    cluster.wait_until_whole();
    let seen = examination.finish(PATIENCE).map_err(failed)?;
    let fault =
        CausedFault { at: killed, until: None, proof: Proof::Seen { at: killed, how: "kill -9".to_owned() } };
    let figures = seen.judge("bench", Some(&fault), &Expectations::default()).evidence.figures;
    Ok(Outage {
        killed: format!("{part} ({name})"),
        acknowledgements_ms: figures.pause_ms.unwrap_or(0),
        deliveries_ms: longest_without_delivery(&seen.load, killed),
        coordinator_ms: figures.coordinator_ms.filter(|_| part == "the coordinator"),
        failed: figures.failed_requests,
    })
}

/// Returns the longest time between two messages that were shown to any client, in milliseconds. Only gaps that had not ended at
/// `from` count.
fn longest_without_delivery(load: &LoadRecord, from: Duration) -> u64 {
    let shown = load.ledger.entries().iter().filter(|entry| matches!(entry.event, Event::Shown { .. }));
    let times: Vec<Duration> = shown.map(|entry| load.began + Duration::from_micros(entry.at)).collect();
    let gaps = times.windows(2).filter(|pair| pair[1] > from && pair[0] < load.stopped);
    gaps.map(|pair| (pair[1] - pair[0]).as_millis() as u64).max().unwrap_or(0)
}
