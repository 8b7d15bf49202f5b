//! The founding of a cluster.

use std::sync::Arc;

use papo_chat::{ChatState, NameResolver};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Bootstrap, ClusterId, Entry, Payload, Salt};
use papo_protocol::operation::{CreateChannel, SendToChannel};
use papo_protocol::voters::{ServerId, Voter};
use papo_protocol::{Operation, Role};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::clients::write_request;
use papo_simulator::cluster::disk::Health;
use papo_simulator::cluster::time::{MS, S};

fn ranks(cluster: &Cluster) -> Vec<(String, u64)> {
    let voters = cluster.reference_log.voter_set().voters().iter();
    voters.map(|voter| (voter.id.name.clone(), voter.rank)).collect()
}

fn named(ranks: &[u64]) -> Vec<(String, u64)> {
    (1..).zip(ranks).map(|(n, rank): (u32, &u64)| (format!("s{n}"), *rank)).collect()
}

#[test]
fn the_cluster_uses_the_ranks_of_referencia() {
    let mut cluster = Cluster::new(3, 61);
    for (node, rank) in [(0, 7), (1, 9), (2, 4)] {
        cluster.nodes[node].rank = Some(rank);
    }
    cluster.start_all();
    cluster.settle_under(1);
    assert!(cluster.now < 2 * S, "founding did not wait for a timeout");
    assert_eq!(ranks(&cluster), named(&[7, 9, 4]));
}

#[test]
fn without_referencia_the_founder_assigns_ranks_in_configured_order() {
    let mut cluster = Cluster::new(3, 62);
    for node in &mut cluster.nodes {
        node.rank = None;
    }
    cluster.start_all();
    cluster.settle_under(2);
    assert_eq!(ranks(&cluster), named(&[1, 2, 3]));
}

#[test]
fn a_single_servidor_keeps_its_log_after_a_restart() {
    let mut cluster = Cluster::founded(1, 63);
    let index = cluster.logged_in(0, "ana");
    cluster.crash(0);
    cluster.start(0);
    cluster.settle();
    let retry = cluster.log_in(0, "ana", S);
    assert_eq!(cluster.carried_out(retry), index);
}

#[test]
fn three_of_five_servidores_are_enough() {
    let mut cluster = Cluster::founded(5, 64);
    assert_eq!(cluster.reference_log.voter_set().voters().len(), 5);
    cluster.crash(4);
    cluster.crash(2);
    cluster.settle_under(3);
    cluster.logged_in(0, "ana");
    cluster.crash(3);
    cluster.pass(5 * S);
    assert_eq!(cluster.coordinator(), None, "but not with two");
}

#[test]
fn no_cluster_is_founded_before_all_founders_are_ready() {
    let mut cluster = Cluster::new(3, 65);
    cluster.start(0);
    cluster.start(2);
    cluster.pass(10 * S);
    assert!(cluster.nodes.iter().all(|node| node.disk.content.log.is_empty()));
    cluster.start(1);
    cluster.settle();
}

/// Kills a founder before each single output. There must never be a second cluster.
#[test]
fn a_crash_during_founding_never_leads_to_two_clusters() {
    for dies in 0..3 {
        for step in 0..60 {
            let mut cluster = Cluster::new(3, step as u64);
            cluster.nodes[dies].dies_after = Some(step);
            cluster.start_all();
            cluster.until("it is dead, or was not in time", 3 * S, |cluster| {
                cluster.nodes[dies].replica.is_none() || cluster.is_settled()
            });
            cluster.nodes[dies].dies_after = None;
            if cluster.nodes[dies].replica.is_none() {
                cluster.start(dies);
            }
            cluster.settle();
            assert_eq!(cluster.reference_log.voter_set().voters().len(), 3);
        }
    }
}

#[test]
fn a_founder_that_lost_its_disk_founds_no_second_cluster() {
    let mut cluster = Cluster::founded(3, 66);
    let first = cluster.status(2).cluster;
    cluster.crash(0);
    cluster.wipe(0);
    cluster.start(0);
    cluster.settle();
    assert_eq!(cluster.status(0).cluster, first);
}

/// Returns a log as long as that of a cluster that has been in use for a while. It is of the first version, which the coordinator raises.
fn long_log(cluster: &Cluster, length: u64) -> Vec<Arc<Entry>> {
    let voter = |(node, rank): (usize, u64)| {
        let node = &cluster.nodes[node];
        Voter { id: ServerId { name: node.name.clone(), disk: node.disk.content.id }, rank }
    };
    let bootstrap = Bootstrap {
        cluster: ClusterId(1),
        voters: (0..cluster.nodes.len()).zip(1..).map(voter).collect(),
        session_key: vec![7; 32],
        cluster_version: 1,
    };
    let (chat, mut names) = (ChatState::new(), NameResolver::default());
    let entry = |index: u64| {
        let payload = match index {
            1 => Payload::Bootstrap(bootstrap.clone()),
            2 => {
                write_request(
                    "ana",
                    "r2",
                    Operation::from(CreateChannel { private: false, channel: "geral".into() }),
                )
                .payload
            }
            _ => {
                let message = format!("message {index}").into();
                write_request("ana", "r3", Operation::from(SendToChannel::new("geral".into(), message)))
                    .payload
            }
        };
        let (author, payload) = names.resolve(&chat, index, None, payload, Salt([0; 16]));
        let (lamport, time) = (Lamport::new(index), WallTime::from_nanos(index as i64));
        Arc::new(Entry {
            is_authenticated: false,
            index,
            epoch: 1,
            lamport,
            time,
            author,
            request_id: None,
            payload,
        })
    };
    (1..=length).map(entry).collect()
}

#[test]
fn an_empty_servidor_copies_a_long_log_from_the_disks_of_others() {
    let mut cluster = Cluster::new(3, 67);
    let log = long_log(&cluster, 20_000);
    for node in [0, 1] {
        cluster.nodes[node].disk.content.log = log.clone();
        cluster.nodes[node].disk.content.committed = 20_000;
    }
    cluster.start_all();
    cluster.settle();
    assert!(cluster.status(2).applied > 20_000);
    assert!(cluster.log_reads >= 7, "what is not in memory any more was read from a disk");
    assert!(cluster.now < 3 * S, "and it did not take long: {} ms", cluster.now / MS);
}

#[test]
fn a_servidor_with_a_stuck_disk_limits_its_memory() {
    let mut cluster = Cluster::new(3, 69);
    let log = long_log(&cluster, 20_000);
    for node in [0, 1] {
        cluster.nodes[node].disk.content.log = log.clone();
        cluster.nodes[node].disk.content.committed = 20_000;
    }
    cluster.set_disk(2, Health::Stuck);
    cluster.start_all();
    cluster.pass(3 * S);
    let taken = cluster.status(2).last;
    assert!((10_000..19_000).contains(&taken), "{taken}");
    cluster.set_disk(2, Health::Well);
    cluster.settle();
}

#[test]
fn a_lost_reply_to_a_fetch_is_requested_again() {
    let mut cluster = Cluster::new(3, 68);
    let log = long_log(&cluster, 10_000);
    for node in [0, 1] {
        cluster.nodes[node].disk.content.log = log.clone();
        cluster.nodes[node].disk.content.committed = 10_000;
    }
    cluster.network.loss = 0.3;
    cluster.network.broadcast_loss = 1.0;
    cluster.start_all();
    cluster.until("it has all", 20 * S, |cluster| {
        cluster.status(2).applied >= 10_000 && cluster.status(2).role != Role::Learner
    });
}
