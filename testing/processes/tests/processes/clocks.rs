//! P9: each servidor knows how far its clock is from the agreed time, and timestamps never go backwards.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use papo_kit::cluster::Cluster;
use papo_kit::{PlainClient, until};
use papo_processes::Load;
use serde_json::json;

const LIMIT: Duration = Duration::from_secs(30);
const ANSWER: Duration = Duration::from_secs(2);

/// The possible difference between a servidor's agreed time and this host's clock, in nanoseconds. The round trip limits the
/// measurement, and `bound` is the error that the servidor itself reports.
#[derive(Clone, Copy, Debug)]
struct Reading {
    earliest: i128,
    latest: i128,
    bound: i128,
}

impl Reading {
    /// Returns `None` if the servidor does not answer or has no bound.
    fn take(cluster: &Cluster, servidor: &str) -> Option<Self> {
        let mut asker = cluster.plain_client(servidor);
        // The sample that the bound belongs to may be replaced at any moment.
        let bound_before = bound(&mut asker)?;
        let before = host_time();
        let agreed = asker.ask("clock", &json!({}), ANSWER)?.data["time"].as_i64().map(i128::from)?;
        let (earliest, latest) = (agreed - host_time(), agreed - before);
        Some(Self { earliest, latest, bound: bound(&mut asker)?.max(bound_before) })
    }

    /// Whether both readings can be right.
    fn agrees_with(&self, other: &Self) -> bool {
        let bounds = self.bound + other.bound;
        self.earliest - bounds <= other.latest && other.earliest - bounds <= self.latest
    }
}

/// Returns `None` if the servidor does not know the time yet.
fn bound(asker: &mut PlainClient) -> Option<i128> {
    let status = asker.ask("status", &json!({}), ANSWER)?.data;
    let bound = status["clock_bound_ns"].as_i64().map(i128::from)?;
    (status["role"] == "coordinator" || bound > 0).then_some(bound)
}

fn host_time() -> i128 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).expect("it is later than 1970");
    i128::try_from(since.as_nanos()).expect("the year is not that large")
}

fn readings(cluster: &Cluster) -> Vec<(String, Reading)> {
    let read = |name: String| {
        let reading = until(&format!("{name} knows the time"), LIMIT, || {
            // A wider bound would agree with anything.
            Reading::take(cluster, &name).filter(|reading| reading.bound < 1_000_000_000)
        });
        (name, reading)
    };
    cluster.servidores().into_iter().map(read).collect()
}

fn assert_agreement(cluster: &Cluster) {
    let all = readings(cluster);
    for (one, reading) in &all {
        for (other, theirs) in &all {
            assert!(
                reading.agrees_with(theirs),
                "{one} {reading:?} and {other} {theirs:?} cannot both be right"
            );
        }
    }
}

#[test]
fn servidores_agree_on_the_time_and_timestamps_never_go_backwards() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    assert_agreement(&cluster);
    for _ in 0..2 {
        let coordinator = cluster.coordinator();
        cluster.process(&coordinator).kill9();
        load.wait_for_more(60);
        cluster.process(&coordinator).start();
        cluster.wait_until_whole();
        assert_agreement(&cluster);
    }
    load.wait_for_more(60);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
    for history in cluster.read_back().histories {
        let times: Vec<_> =
            history.records.iter().map(|record| (record.index, record.timestamp.as_str())).collect();
        assert!(times.len() > 200, "{} has all messages", history.servidor);
        // All times have the same format, so they can be compared as texts.
        let backwards = times.windows(2).find(|pair| pair[0].0 >= pair[1].0 || pair[0].1 > pair[1].1);
        assert_eq!(backwards, None, "of {}", history.servidor);
    }
}
