//! Elections.

use papo_chat::replica::{Answer, Notice};
use papo_protocol::log::{Payload, RequestId};
use papo_protocol::operation::SendMessage;
use papo_protocol::{Availability, Operation, Outcome, Role};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::{MS, S};

fn coordinates(cluster: &Cluster, node: usize) -> bool {
    cluster.status(node).role == Role::Coordinator
}

/// Whether `node` serves clients and follows `coordinator`.
fn follows(cluster: &Cluster, node: usize, coordinator: usize) -> bool {
    let follows = cluster.status(node).coordinator == Some(cluster.nodes[coordinator].name.clone());
    coordinates(cluster, coordinator) && follows && cluster.serves(node)
}

#[test]
fn an_old_coordinator_in_a_minority_commits_nothing() {
    let mut cluster = Cluster::new(3, 1);
    // The old coordinator does not notice that it has no followers any more.
    cluster.nodes[2].timing.election_timeout = std::time::Duration::from_secs(10);
    cluster.start_all();
    cluster.settle_under(2);
    let before = cluster.reference_log.last();

    cluster.partition(&[&[0, 1], &[2]]);
    let lost = cluster.log_in(2, "ana", 5 * S);
    cluster.until("a second one coordinates", S, |cluster| follows(cluster, 0, 1));
    let index = cluster.logged_in(0, "bruno");
    cluster.pass(3 * S);
    assert!(coordinates(&cluster, 1) && coordinates(&cluster, 2), "there are two");
    let old = cluster.status(2);
    assert_eq!(
        (old.last, old.commit),
        (before + 1, before),
        "it has appended the write, and committed nothing"
    );
    assert_eq!(cluster.answer(lost), None);

    cluster.heal();
    cluster.settle();
    let kept = RequestId::Client("bruno".to_owned());
    assert_eq!(cluster.reference_log.entries()[index as usize - 1].request_id, Some(kept));
    let answer = cluster.answer_within(lost, 5 * S);
    assert!(
        matches!(answer, Answer::Written { index: late, .. } if late > index),
        "its servidor kept the write and forwarded it to the new coordinator: {answer:?}"
    );
}

#[test]
fn a_candidate_copies_a_more_up_to_date_log() {
    let mut cluster = Cluster::founded(3, 2);
    cluster.partition(&[&[0, 1], &[2]]);
    cluster.until("the other two go on", 2 * S, |cluster| follows(cluster, 0, 1));
    let tokens: Vec<_> = (0..10).map(|n| cluster.log_in(0, &format!("ana{n}"), S)).collect();
    for token in tokens {
        cluster.carried_out(token);
    }
    let acknowledged = cluster.reference_log.last();
    assert!(cluster.nodes[2].disk.content.log.len() < acknowledged as usize, "it has the shorter log");

    cluster.crash(1);
    cluster.heal();
    cluster.until("the one with the shorter log coordinates", 2 * S, |cluster| coordinates(cluster, 2));
    cluster.settle();
    assert!(
        cluster.status(2).applied > acknowledged,
        "it has what was acknowledged, and what it appended itself"
    );
}

#[test]
fn after_a_crash_a_new_coordinator_serves_within_a_second() {
    for seed in 0..60 {
        for count in [3, 5] {
            let mut cluster = Cluster::founded(count, seed);
            let pause = cluster.rng.u64(..3 * S);
            cluster.pass(pause);
            let coordinator = cluster.coordinator().expect("there is one");
            cluster.crash(coordinator);
            let token = cluster.log_in((coordinator + 1) % count, "ana", 5 * S);
            let answer = cluster.answer_within(token, S);
            assert!(
                matches!(answer, Answer::Written { outcome: Outcome::Done, .. }),
                "seed {seed}: {answer:?}"
            );
        }
    }
}

#[test]
fn an_isolated_servidor_does_not_disrupt_the_cluster() {
    for isolated in 0..2 {
        let mut cluster = Cluster::founded(3, 4);
        let (epoch, leaderships) = (cluster.epoch(), cluster.reference_log.leaderships());
        let others: Vec<usize> = (0..3).filter(|node| *node != isolated).collect();
        cluster.partition(&[&[isolated], &others]);
        cluster.pass(20 * S);
        assert_eq!(cluster.epoch(), epoch, "there was no election in the meantime");
        cluster.heal();
        cluster.settle();
        cluster.pass(5 * S);
        assert_eq!(
            (cluster.epoch(), cluster.reference_log.leaderships()),
            (epoch, leaderships),
            "nor afterwards"
        );
    }
}

#[test]
fn a_servidor_that_receives_nothing_does_not_disrupt_the_cluster() {
    let mut cluster = Cluster::founded(3, 5);
    let epoch = cluster.epoch();
    cluster.network.cut(2, 0);
    cluster.network.cut(1, 0);
    cluster.pass(20 * S);
    assert_eq!(cluster.epoch(), epoch);
    cluster.heal();
    cluster.settle();
    assert_eq!(cluster.epoch(), epoch);
}

#[test]
fn a_servidor_that_does_not_hear_the_coordinator_waits_and_returns() {
    let mut cluster = Cluster::founded(3, 6);
    let epoch = cluster.epoch();
    cluster.network.cut(2, 0);
    cluster.pass(10 * S);
    assert_eq!(cluster.epoch(), epoch, "the coordinator and the other one are a majority");
    cluster.heal();
    cluster.settle();
    assert_eq!(cluster.epoch(), epoch);
}

#[test]
fn a_servidor_that_the_coordinator_does_not_hear_stops_serving() {
    let mut cluster = Cluster::founded(3, 10);
    let epoch = cluster.epoch();
    cluster.network.cut(0, 2);
    cluster.until("it withdraws", S, |cluster| !cluster.serves(0));
    cluster.pass(10 * S);
    assert!(!cluster.serves(0) && cluster.epoch() == epoch, "it does not campaign");
    cluster.heal();
    cluster.until("it serves again", S, |cluster| cluster.serves(0));
}

/// In the Bully algorithm, `OK` is only a word. The highest rank hears a majority and says `OK`, but a majority does not hear it.
#[test]
fn a_servidor_defers_only_once_to_a_higher_rank_that_does_not_coordinate() {
    let mut cluster = Cluster::founded(5, 7);
    cluster.partition(&[&[0, 1, 4]]);
    for silent in [2, 3] {
        cluster.crash(silent);
    }
    cluster.network.cut(4, 1);
    cluster.until("the only one that can coordinates, and serves", 10 * S, |cluster| {
        coordinates(cluster, 0) && cluster.nodes[0].availability == Availability::Serving
    });
    cluster.logged_in(0, "ana");
}

#[test]
fn a_resumed_process_does_no_harm() {
    for victim in 0..3 {
        let mut cluster = Cluster::founded(3, 8);
        cluster.pause(victim);
        cluster.pass(10 * MS);
        let during = cluster.log_in(victim, "ana", 20 * S);
        cluster.pass(10 * S);
        cluster.logged_in((victim + 1) % 3, "bruno");
        cluster.resume(victim);
        cluster.settle();
        assert!(matches!(cluster.answer_within(during, 30 * S), Answer::Written { .. } | Answer::NotServing));
        let rivals =
            cluster.notices.iter().filter(|(_, _, notice)| matches!(notice, Notice::RivalCoordinator(..)));
        assert_eq!(rivals.count(), 0);
    }
}

/// Figure 8 of the Raft paper. An entry of an older epoch is not committed just because a majority of disks holds it: a servidor
/// with an entry of a later epoch may still overwrite it.
#[test]
fn an_entry_of_an_older_epoch_is_not_committed_by_counting() {
    let mut cluster = Cluster::founded(3, 9);
    let (a, b, c) = (2, 1, 0);
    // The first coordinator appends a large entry, which reaches no other servidor.
    cluster.partition(&[]);
    // The entry is so large that the answer to a catch-up has no room for another one.
    let large = "o".repeat(600 << 10);
    let said = Operation::from(SendMessage::new("ana".into(), large.into()));
    cluster.write(a, "ana", "r1", said, S);
    let contested = cluster.reference_log.last() + 1;
    cluster
        .until("it is on its disk", S, |cluster| cluster.nodes[a].disk.content.log.len() as u64 == contested);
    cluster.crash(a);

    // A second coordinator puts another entry at the same index, which reaches no other servidor either.
    cluster.heal();
    cluster.network.starve(c, true);
    cluster.until("another one coordinates", 2 * S, |cluster| coordinates(cluster, b));
    cluster.until("its first entry is on its disk", S, |cluster| {
        cluster.nodes[b].disk.content.log.len() as u64 == contested
    });
    cluster.crash(b);
    assert!(
        (cluster.nodes[c].disk.content.log.len() as u64) < contested,
        "only the two dead ones have an entry there"
    );

    // The first one returns. Its entry reaches a majority of disks, but no entry of its new epoch does.
    cluster.pass(5 * MS);
    cluster.start(a);
    cluster.network.broadcast_loss = 1.0;
    cluster.network.starve(c, false);
    cluster
        .until("the old entry reaches the other one", 5 * S, |cluster| cluster.status(c).last == contested);
    cluster.network.cut(a, c);
    cluster.pass(50 * MS);
    assert_eq!(cluster.nodes[c].disk.content.log.len() as u64, contested, "it is on a majority of disks");
    assert_eq!(cluster.reference_log.last(), contested - 1, "that does not make it committed");
    cluster.crash(a);

    // The second one has the longer log, so its entry wins.
    cluster.heal();
    cluster.start(b);
    cluster.until("the second one coordinates again", 5 * S, |cluster| {
        coordinates(cluster, b) && cluster.status(b).commit > contested
    });
    assert_eq!(cluster.reference_log.entries()[contested as usize - 1].payload, Payload::Noop);
}

/// It stores its vote for itself only after the others have given up waiting. They must not ask it again and again.
#[test]
fn a_highest_rank_with_a_slow_disk_does_not_block_the_others() {
    for delay in [900 * MS, 1_100 * MS, 1_300 * MS, 1_700 * MS] {
        let mut cluster = Cluster::founded(3, 10);
        cluster.crash(2);
        cluster.settle();
        cluster.nodes[2].disk.slow = delay;
        cluster.start(2);
        for round in 0..20 {
            // It asks for leadership once it has caught up.
            cluster.pass(4 * S);
            let since = cluster.now;
            while !is_carried_out(&mut cluster, &format!("r{round}")) {
                assert!(cluster.now - since < 4 * S, "nobody coordinates\n{}", cluster.describe());
                cluster.pass(50 * MS);
            }
        }
    }
}

/// Sends one write to the first servidor, and returns whether it took effect.
fn is_carried_out(cluster: &mut Cluster, id: &str) -> bool {
    let token = cluster.log_in(0, id, 5 * S);
    match cluster.answer_within(token, 6 * S) {
        Answer::Written { .. } => true,
        Answer::NotServing => false,
        other => panic!("{id} was answered {other:?}"),
    }
}
