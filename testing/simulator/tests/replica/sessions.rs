//! A client reads its own writes and never an older state, even if each request reaches another servidor.

use papo_chat::replica::{Answer, ClientRequest};
use papo_protocol::log::Index;
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::{MS, S, Time};

fn read(cluster: &mut Cluster, node: usize, min_index: Index, patience: Time) -> u64 {
    cluster.ask(node, ClientRequest::Read { min_index }, patience)
}

#[test]
fn clients_read_their_own_writes_at_every_servidor() {
    let mut cluster = Cluster::founded(3, 41);
    for n in 0..30 {
        let index = cluster.logged_in(n % 3, &format!("ana{n}"));
        let tokens: Vec<u64> = (0..3).map(|node| read(&mut cluster, node, index, S)).collect();
        for token in tokens {
            assert_eq!(cluster.answer_within(token, 200 * MS), Answer::Readable);
            assert!(cluster.told[&token].applied >= index);
        }
    }
}

#[test]
fn a_read_waits_until_the_servidor_has_caught_up_with_the_client() {
    let mut cluster = Cluster::founded(3, 42);
    // It hears the coordinator's heartbeats, but receives no entries.
    cluster.network.starve(0, true);
    let index = cluster.logged_in(1, "ana");
    let token = read(&mut cluster, 0, index, 2 * S);
    cluster.pass(300 * MS);
    assert_eq!(cluster.answer(token), None);
    cluster.network.starve(0, false);
    assert_eq!(cluster.answer_within(token, S), Answer::Readable);
    assert!(cluster.told[&token].applied >= index);
}

#[test]
fn a_read_times_out_if_the_servidor_stays_behind() {
    let mut cluster = Cluster::founded(3, 43);
    cluster.network.starve(0, true);
    let index = cluster.logged_in(1, "ana");
    let token = read(&mut cluster, 0, index, 600 * MS);
    assert_eq!(cluster.answer_within(token, 650 * MS), Answer::TimedOut);
}

#[test]
fn an_index_beyond_the_log_is_rejected_at_once() {
    for count in [1, 3] {
        let mut cluster = Cluster::founded(count, 44);
        let last = cluster.reference_log.last();
        for node in 0..count {
            for beyond in [1, 1_000, 100_000_000, u64::MAX - last] {
                let token = read(&mut cluster, node, last + beyond, 5 * S);
                assert_eq!(cluster.answer_within(token, 500 * MS), Answer::BeyondLog { last });
            }
        }
    }
}

/// A replaced coordinator that has not noticed yet is behind its successor. A client may have seen more there than it knows of.
#[test]
fn a_replaced_coordinator_does_not_reject_valid_indexes() {
    for victim in [0, 2] {
        let mut cluster = Cluster::founded(3, 45);
        cluster.pause(victim);
        cluster.pass(2 * S);
        let index = cluster.logged_in(1, "ana");
        let token = read(&mut cluster, victim, index, 2 * S);
        cluster.pass(10 * MS);
        cluster.resume(victim);
        let answer = cluster.answer_within(token, 3 * S);
        assert!(matches!(answer, Answer::Readable | Answer::NotServing | Answer::TimedOut), "{answer:?}");
    }
    // The same holds for an old coordinator that still has followers on its side of a partition.
    let mut cluster = Cluster::founded(5, 46);
    cluster.partition(&[&[0, 1, 2], &[3, 4]]);
    cluster.pass(350 * MS);
    let early: Vec<u64> = [3, 4].iter().map(|node| read(&mut cluster, *node, 1_000, 3 * S)).collect();
    cluster.pass(3 * S);
    for token in early {
        let answer = cluster.answer(token);
        assert!(!matches!(answer, Some(Answer::BeyondLog { .. })), "it cannot know: {answer:?}");
    }
}
