//! Disks that are lost, replaced, rolled back, full or stuck.

use papo_chat::replica::{Answer, Message, Notice, StepDownReason};
use papo_protocol::Role;
use papo_protocol::log::Payload;
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::disk::Health;
use papo_simulator::cluster::time::{MS, S};

fn counts(cluster: &Cluster, node: usize) -> bool {
    let disk = cluster.nodes[node].disk.content.id;
    cluster.reference_log.voter_set().voters().iter().any(|voter| voter.id.disk == disk)
}

/// The changes of the voters so far, as (added, name).
fn changes(cluster: &Cluster) -> Vec<(bool, String)> {
    let payloads = cluster.reference_log.entries().iter().map(|entry| &entry.payload);
    payloads
        .filter_map(|payload| match payload {
            Payload::AddVoter(voter) => Some((true, voter.id.name.clone())),
            Payload::RemoveVoter { voter, .. } => Some((false, voter.name.clone())),
            _ => None,
        })
        .collect()
}

#[test]
fn a_new_disk_replaces_the_old_one_once_it_has_caught_up() {
    let mut cluster = Cluster::founded(3, 21);
    for n in 0..20 {
        cluster.logged_in(1, &format!("r{n}"));
    }
    cluster.crash(0);
    cluster.wipe(0);
    cluster.start(0);
    cluster.until("it has learned all", 2 * S, |cluster| {
        cluster.status(0).applied == cluster.reference_log.last()
    });
    assert_eq!(cluster.status(0).role, Role::Learner);
    assert!(!cluster.serves(0), "brokers send no requests to a learner");
    cluster.until("it is a voter", 10 * S, |cluster| counts(cluster, 0));
    assert_eq!(changes(&cluster), [(false, "s1".to_owned()), (true, "s1".to_owned())]);
    cluster.settle();
    cluster.until("it serves", S, |cluster| cluster.serves(0));
    let voter = cluster.status(2).voters.iter().find(|voter| voter.id.name == "s1").cloned();
    assert_eq!(voter.map(|voter| voter.rank), Some(1), "the rank stays with the name");
    assert_eq!(cluster.status(0).rank, 1, "and it knows it");
}

#[test]
fn a_learner_never_counts_towards_a_majority() {
    let mut cluster = Cluster::founded(3, 22);
    cluster.crash(0);
    cluster.wipe(0);
    cluster.start(0);
    cluster.until("it has learned all", 2 * S, |cluster| {
        cluster.status(0).applied == cluster.reference_log.last()
    });
    cluster.crash(1);
    // The coordinator and the learner are two of three servidores, but only one of three voters.
    let token = cluster.log_in(2, "ana", 3 * S);
    let answer = cluster.answer_within(token, 4 * S);
    assert!(!matches!(answer, Answer::Written { .. }), "{answer:?}");
    cluster.pass(20 * S);
    assert_eq!(changes(&cluster), [], "without a majority it cannot become a voter");
    assert_eq!(cluster.coordinator(), None);
    cluster.start(1);
    cluster.until("it is a voter in the end", 20 * S, |cluster| counts(cluster, 0));
}

/// If it were, a majority of the first list and a majority of the last one might not overlap.
#[test]
fn a_new_disk_is_not_added_before_the_removal_of_the_old_one_is_committed() {
    let mut cluster = Cluster::new(3, 31);
    cluster.nodes[2].timing.membership_check_interval = std::time::Duration::from_millis(20);
    cluster.start_all();
    cluster.settle_under(2);
    cluster.crash(0);
    cluster.wipe(0);
    cluster.start(0);
    let removes = |cluster: &Cluster| {
        let last = cluster.nodes[2].disk.content.log.last();
        last.is_some_and(|entry| matches!(entry.payload, Payload::RemoveVoter { .. }))
    };
    // No entry reaches the only other voter.
    cluster.until("the old disk was silent for long", 10 * S, |cluster| {
        cluster.now > 4 * S && cluster.status(0).role == Role::Learner
    });
    cluster.network.starve(1, true);
    cluster.until("the old disk is removed", 10 * S, removes);
    cluster.pass(2 * S);
    assert!(removes(&cluster), "the new disk is not added");
    assert_eq!(changes(&cluster), []);
    cluster.network.starve(1, false);
    cluster.until("the new disk is a voter", 20 * S, |cluster| counts(cluster, 0));
}

#[test]
fn two_successively_lost_disks_are_replaced_without_data_loss() {
    let mut cluster = Cluster::founded(3, 23);
    cluster.logged_in(0, "before");
    for lost in [0, 1] {
        cluster.crash(lost);
        cluster.wipe(lost);
        cluster.logged_in(2, &format!("without{lost}"));
        cluster.start(lost);
        cluster.until("the new disk is a voter", 20 * S, |cluster| counts(cluster, lost));
    }
    // Both new disks hold everything, so the one that never failed may go.
    cluster.settle();
    cluster.crash(2);
    cluster.logged_in(0, "after");
    cluster.settle();
    let users: Vec<&str> = cluster.reference_log.chat.accounts.users().collect();
    assert_eq!(users, ["before", "without0", "without1", "after"]);
}

#[test]
fn the_disk_of_the_coordinator_is_replaced_as_well() {
    let mut cluster = Cluster::founded(3, 24);
    cluster.logged_in(0, "before");
    cluster.crash(2);
    cluster.wipe(2);
    cluster.start(2);
    cluster.until("the new disk is a voter", 20 * S, |cluster| counts(cluster, 2));
    cluster.settle_under(2);
    cluster.logged_in(0, "after");
}

#[test]
fn a_disk_lost_while_learning_is_replaced_as_well() {
    let mut cluster = Cluster::founded(3, 25);
    for _ in 0..3 {
        cluster.crash(0);
        cluster.wipe(0);
        cluster.start(0);
        cluster.pass(5_600 * MS);
    }
    cluster.until("the last disk is a voter", 20 * S, |cluster| counts(cluster, 0));
    cluster.settle();
    assert_eq!(cluster.status(2).voters.len(), 3);
}

#[test]
fn a_rolled_back_disk_is_detected_and_becomes_a_learner() {
    for victim in [0, 2] {
        let mut cluster = Cluster::founded(3, 26);
        let snapshot = cluster.nodes[victim].disk.content.clone();
        for n in 0..10 {
            cluster.logged_in(1, &format!("r{n}"));
        }
        cluster.pass(S);
        cluster.crash(victim);
        cluster.pass(2 * S);
        cluster.roll_back(victim, snapshot.clone());
        cluster.start(victim);
        cluster.until("it learns that its disk was rolled back", S, |cluster| {
            cluster
                .notices
                .iter()
                .any(|(_, node, notice)| *node == victim && *notice == Notice::DiskRolledBack)
        });
        assert_ne!(
            cluster.nodes[victim].replica.as_ref().map(|replica| replica.me().disk),
            Some(snapshot.id)
        );
        assert!(cluster.status(victim).applied <= snapshot.log.len() as u64, "before it had caught up");
        cluster.until("it is a voter under its new identity", 20 * S, |cluster| counts(cluster, victim));
        cluster.settle();
    }
}

/// This holds even if the servidor campaigns before it learns that its disk was rolled back.
#[test]
fn a_rolled_back_disk_gets_no_vote() {
    let mut cluster = Cluster::founded(3, 27);
    let snapshot = cluster.nodes[2].disk.content.clone();
    cluster.crash(2);
    cluster.settle();
    cluster.start(2);
    cluster.settle_under(2);
    for n in 0..10 {
        cluster.logged_in(1, &format!("r{n}"));
    }
    cluster.pass(S);
    cluster.crash(2);
    cluster.roll_back(2, snapshot);
    cluster.start(2);
    let epoch = cluster.epoch();
    let voters = [0, 1].map(|node| cluster.nodes[node].replica.as_ref().expect("it runs").me().clone());
    let forged = cluster.nodes[2].replica.as_ref().expect("it runs").me().clone();
    cluster.inject(0, &forged, Message::RequestVote { epoch: epoch + 1, last: Default::default() });
    cluster.pass(10 * MS);
    assert_eq!(
        cluster.nodes[0].disk.content.vote.epoch, epoch,
        "{voters:?} know that its disk was rolled back"
    );
    cluster.until("it is a voter under its new identity", 30 * S, |cluster| counts(cluster, 2));
}

#[test]
fn a_late_hello_does_not_make_a_disk_look_rolled_back() {
    let mut cluster = Cluster::founded(3, 28);
    let early =
        cluster.nodes[0].replica.as_ref().expect("it runs").hello(cluster.nodes[0].read_clocks(cluster.now));
    for n in 0..10 {
        cluster.logged_in(1, &format!("r{n}"));
    }
    cluster.pass(S);
    let me = cluster.nodes[0].replica.as_ref().expect("it runs").me().clone();
    for other in [1, 2] {
        cluster.inject(other, &me, Message::Hello(early.clone()));
    }
    cluster.pass(S);
    assert!(counts(&cluster, 0) && cluster.serves(0));
    assert!(!cluster.notices.iter().any(|(_, _, notice)| *notice == Notice::DiskRolledBack));
}

#[test]
fn a_coordinator_with_a_failed_disk_steps_down() {
    for health in [Health::Full, Health::Stuck] {
        let mut cluster = Cluster::founded(3, 29);
        cluster.set_disk(2, health);
        let index = cluster.logged_in(0, "ana");
        let epoch = cluster.epoch();
        let stepped_down = |(_, node, notice): &(u64, usize, Notice)| {
            *node == 2 && *notice == Notice::SteppedDown(StepDownReason::Disk)
        };
        cluster.until("it steps down", 3 * S, |cluster| cluster.notices.iter().any(stepped_down));
        cluster.until("another one coordinates", 3 * S, |cluster| {
            cluster.coordinator().is_some_and(|node| node != 2)
        });
        cluster.logged_in(0, "r2");
        assert!(!cluster.serves(2));
        assert!(cluster.epoch() <= epoch + 1, "it told its successor at once");
        cluster.set_disk(2, Health::Well);
        cluster.settle_under(2);
        assert!(cluster.status(2).applied >= index, "it has it all, and takes over again");
    }
}

#[test]
fn a_follower_with_a_stuck_disk_delays_no_other_and_catches_up() {
    let mut cluster = Cluster::founded(3, 30);
    cluster.set_disk(0, Health::Stuck);
    for n in 0..50 {
        cluster.logged_in(1, &format!("r{n}"));
    }
    cluster.pass(2 * S);
    assert!(!cluster.serves(0), "clients are sent elsewhere");
    cluster.set_disk(0, Health::Well);
    cluster.settle();
}
