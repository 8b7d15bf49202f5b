//! P11: servidores join and leave one at a time, while the chat keeps working.

use std::collections::VecDeque;
use std::time::Duration;

use papo_chat::replica::{Answer, Notice, RequestToken, StepDownReason};
use papo_protocol::log::Payload;
use papo_protocol::{Outcome, Refusal, Role};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::disk::Health;
use papo_simulator::cluster::node::name;
use papo_simulator::cluster::time::{MS, S, Time};

/// Returns a cluster founded by the first `founders` of `count` servidores. The others were never started.
fn founded(founders: usize, count: usize, seed: u64) -> Cluster {
    let mut cluster = Cluster::new(count, seed);
    for (number, node) in cluster.nodes.iter_mut().enumerate() {
        // A servidor that joins later is configured with the longer list of its time.
        node.genesis = (0..founders.max(number + 1)).map(name).collect();
    }
    (0..founders).for_each(|node| cluster.start(node));
    cluster.settle();
    cluster
}

/// Returns the servidores that brokers would send requests to.
fn serving(cluster: &Cluster) -> Vec<usize> {
    (0..cluster.nodes.len()).filter(|node| cluster.serves(*node)).collect()
}

fn ask(cluster: &mut Cluster, id: &str, payload: Payload) -> Outcome {
    let node = *serving(cluster).first().expect("somebody serves");
    let token = cluster.write(node, "", id, payload, 5 * S);
    match cluster.answer_within(token, 6 * S) {
        Answer::Written { outcome, .. } => outcome,
        other => panic!("{id} was answered {other:?}\n{}", cluster.describe()),
    }
}

fn admit(cluster: &mut Cluster, node: usize) {
    let id = format!("admit {node} at {}", cluster.now);
    assert_eq!(ask(cluster, &id, Payload::AddDesiredMember { name: name(node) }), Outcome::Done);
}

fn dismiss(cluster: &mut Cluster, node: usize) {
    let id = format!("dismiss {node} at {}", cluster.now);
    assert_eq!(ask(cluster, &id, Payload::RemoveDesiredMember { name: name(node) }), Outcome::Done);
}

fn voters(cluster: &Cluster) -> Vec<String> {
    cluster.reference_log.voter_set().voters().iter().map(|voter| voter.id.name.clone()).collect()
}

fn names(nodes: &[usize]) -> Vec<String> {
    nodes.iter().copied().map(name).collect()
}

fn until_members(cluster: &mut Cluster, nodes: &[usize]) {
    let expected = names(nodes);
    cluster.until(&format!("the voters are {expected:?}"), 20 * S, |cluster| voters(cluster) == expected);
}

/// Writes to every serving servidor all the time. Every write must take effect soon.
#[derive(Default)]
struct Load {
    count: usize,
    open: VecDeque<SentWrite>,
    slowest: Time,
}

struct SentWrite {
    id: String,
    token: RequestToken,
    since: Time,
}

impl Load {
    /// Runs for `span` under load.
    fn pass(&mut self, cluster: &mut Cluster, span: Time) {
        let end = cluster.now + span;
        self.until(cluster, "time passes", span + MS, |cluster| cluster.now >= end);
    }

    fn until(&mut self, cluster: &mut Cluster, what: &str, limit: Time, done: impl Fn(&Cluster) -> bool) {
        let end = cluster.now + limit;
        while !done(cluster) {
            assert!(cluster.now < end, "not within {} ms: {what}\n{}", limit / MS, cluster.describe());
            for node in serving(cluster) {
                self.count += 1;
                let id = format!("r{}", self.count);
                let token = cluster.log_in(node, &id, 5 * S);
                self.open.push_back(SentWrite { id, token, since: cluster.now });
            }
            cluster.pass(10 * MS);
            self.review(cluster);
        }
    }

    /// Retries requests elsewhere that a leaving servidor could not handle, as brokers do.
    fn review(&mut self, cluster: &mut Cluster) {
        for asked in std::mem::take(&mut self.open) {
            match cluster.answer(asked.token) {
                Some(Answer::Written { .. }) => {
                    self.slowest = self.slowest.max(cluster.told[&asked.token].at - asked.since);
                }
                Some(Answer::NotServing) => {
                    let node = *serving(cluster).first().expect("somebody serves");
                    let token = cluster.log_in(node, &asked.id, 5 * S);
                    self.open.push_back(SentWrite { token, ..asked });
                }
                None => {
                    let waited = cluster.now - asked.since;
                    assert!(
                        waited < 2 * S,
                        "{} waits for {} ms\n{}",
                        asked.id,
                        waited / MS,
                        cluster.describe()
                    );
                    self.open.push_back(asked);
                }
                Some(other) => panic!("{} was answered {other:?}\n{}", asked.id, cluster.describe()),
            }
        }
    }

    /// Checks that every write took effect once.
    fn finish(mut self, cluster: &mut Cluster) {
        self.pass(cluster, S);
        while !self.open.is_empty() {
            cluster.pass(5 * MS);
            self.review(cluster);
        }
        let done = cluster.reference_log.chat.accounts.users().filter(|user| user.starts_with('r')).count();
        assert_eq!(done, self.count, "every write took effect once");
        assert!(self.count > 200, "there was load");
        assert!(self.slowest < S, "the slowest write took {} ms", self.slowest / MS);
        cluster.reference_log.check_end();
    }
}

fn admit_under(load: &mut Load, cluster: &mut Cluster, node: usize) {
    let id = format!("admit {node}");
    change_under(load, cluster, &id, Payload::AddDesiredMember { name: name(node) });
}

fn dismiss_under(load: &mut Load, cluster: &mut Cluster, node: usize) {
    let id = format!("dismiss {node}");
    change_under(load, cluster, &id, Payload::RemoveDesiredMember { name: name(node) });
}

fn change_under(load: &mut Load, cluster: &mut Cluster, id: &str, payload: Payload) {
    let token = cluster.write(serving(cluster)[0], "", id, payload, 5 * S);
    load.until(cluster, "the change is agreed", 2 * S, |cluster| {
        matches!(cluster.answer(token), Some(Answer::Written { outcome: Outcome::Done, .. }))
    });
}

#[test]
fn a_cluster_grows_from_one_to_seven_and_shrinks_back_to_one_under_load() {
    let mut cluster = founded(1, 7, 801);
    let mut load = Load::default();
    for node in 1..7 {
        admit_under(&mut load, &mut cluster, node);
        load.pass(&mut cluster, 200 * MS);
        assert_eq!(voters(&cluster).len(), node, "a servidor that is not there is no voter");
        cluster.start(node);
        load.until(&mut cluster, "it is a voter and serves", 5 * S, |cluster| {
            voters(cluster).len() == node + 1 && cluster.serves(node)
        });
    }
    // The last one to join has the highest rank and becomes coordinator, so each coordinator is the next to leave.
    load.until(&mut cluster, "the highest rank coordinates", 20 * S, |cluster| {
        cluster.coordinator() == Some(6)
    });
    for node in (1..7).rev() {
        dismiss_under(&mut load, &mut cluster, node);
        load.until(&mut cluster, "it is no voter any more, and knows it", 10 * S, |cluster| {
            voters(cluster).len() == node && !cluster.serves(node)
        });
        // Kubernetes deletes the pod.
        cluster.crash(node);
    }
    assert_eq!(voters(&cluster), ["s1"]);
    load.finish(&mut cluster);
}

#[test]
fn the_first_founder_can_be_removed() {
    let mut cluster = founded(1, 2, 802);
    let mut load = Load::default();
    cluster.start(1);
    admit_under(&mut load, &mut cluster, 1);
    dismiss_under(&mut load, &mut cluster, 0);
    load.until(&mut cluster, "only the second is left", 10 * S, |cluster| {
        voters(cluster) == ["s2"] && !cluster.serves(0)
    });
    cluster.crash(0);
    load.finish(&mut cluster);
}

#[test]
fn a_dismissed_coordinator_transfers_leadership_and_leaves() {
    let mut cluster = founded(3, 3, 803);
    cluster.settle_under(2);
    let mut load = Load::default();
    load.pass(&mut cluster, 300 * MS);
    dismiss_under(&mut load, &mut cluster, 2);
    load.until(&mut cluster, "it is removed", 5 * S, |cluster| voters(cluster) == ["s1", "s2"]);
    load.pass(&mut cluster, 10 * S);
    assert_eq!(cluster.coordinator(), Some(1));
    assert_eq!(cluster.status(2).role, Role::Learner, "it goes on learning");
    assert!(!cluster.serves(2), "and clients are not sent there");
    let removed = |notice: &Notice| *notice == Notice::SteppedDown(StepDownReason::Removed);
    assert!(!cluster.notices.iter().any(|(_, _, notice)| removed(notice)), "it left before it was removed");
    load.finish(&mut cluster);
}

#[test]
fn a_dismissed_servidor_can_be_admitted_again_with_the_same_disk() {
    let mut cluster = founded(3, 3, 804);
    let disk = cluster.nodes[0].disk.content.id;
    dismiss(&mut cluster, 0);
    until_members(&mut cluster, &[1, 2]);
    cluster.crash(0);
    for n in 0..300 {
        cluster.logged_in(2, &format!("without{n}"));
    }
    cluster.start(0);
    cluster.until("it has all again", 5 * S, |cluster| {
        cluster.status(0).applied == cluster.reference_log.last()
    });
    cluster.pass(10 * S);
    assert_eq!(voters(&cluster), ["s2", "s3"], "a running servidor does not join by itself");
    admit(&mut cluster, 0);
    until_members(&mut cluster, &[0, 1, 2]);
    let voter = cluster.reference_log.voter_set().named("s1").cloned().expect("it is a voter");
    assert_eq!((voter.id.disk, voter.rank), (disk, 1));
    cluster.until("it serves", S, |cluster| cluster.serves(0));
    cluster.settle_under(2);
}

#[test]
fn a_dismissal_revoked_in_time_changes_nothing() {
    let mut cluster = founded(3, 3, 805);
    cluster.crash(0);
    dismiss(&mut cluster, 1);
    admit(&mut cluster, 1);
    cluster.start(0);
    cluster.pass(5 * S);
    assert_eq!(voters(&cluster), ["s1", "s2", "s3"]);
}

#[test]
fn an_admitted_servidor_that_never_starts_does_no_harm() {
    let mut cluster = founded(3, 7, 806);
    (3..7).for_each(|node| admit(&mut cluster, node));
    assert_eq!(cluster.status(0).desired.len(), 7);
    cluster.crash(0);
    cluster.settle();
    cluster.logged_in(1, "r1");
    cluster.pass(10 * S);
    assert_eq!(voters(&cluster), ["s1", "s2", "s3"], "a servidor that never starts is not added");
}

/// One of three is down. Without a second one, nothing could be decided any more.
#[test]
fn a_dismissal_waits_until_the_remaining_voters_have_a_live_majority() {
    for leaves in [1, 2] {
        let mut cluster = founded(3, 3, 807);
        cluster.settle_under(2);
        cluster.crash(0);
        dismiss(&mut cluster, leaves);
        cluster.pass(20 * S);
        assert_eq!(voters(&cluster).len(), 3);
        cluster.logged_in(2, "r1");
        cluster.start(0);
        let stay: Vec<usize> = (0..3).filter(|node| *node != leaves).collect();
        until_members(&mut cluster, &stay);
    }
}

#[test]
fn a_servidor_that_is_down_can_be_dismissed() {
    let mut cluster = founded(3, 3, 808);
    cluster.crash(2);
    cluster.settle();
    dismiss(&mut cluster, 2);
    until_members(&mut cluster, &[0, 1]);
    // It returns, and learns that it was dismissed.
    cluster.start(2);
    cluster.until("it learns that it is no voter", 5 * S, |cluster| {
        cluster.status(2).role == Role::Learner && !cluster.serves(2)
    });
    cluster.pass(10 * S);
    assert_eq!(cluster.coordinator(), Some(1), "it does not disturb the others");
}

/// Both running servidores are leaving, and the one that stays is down. One of them must coordinate all the same.
#[test]
fn a_dismissed_servidor_coordinates_if_no_other_can() {
    let mut cluster = founded(3, 3, 809);
    cluster.crash(0);
    cluster.settle();
    dismiss(&mut cluster, 1);
    dismiss(&mut cluster, 2);
    cluster.crash(1);
    cluster.crash(2);
    cluster.start(1);
    cluster.start(2);
    cluster.until("one of them coordinates", 10 * S, |cluster| cluster.coordinator().is_some());
    cluster.settle();
    cluster.logged_in(1, "r1");
    cluster.start(0);
    until_members(&mut cluster, &[0]);
    cluster.until("it goes on alone", 5 * S, |cluster| cluster.coordinator() == Some(0) && cluster.serves(0));
}

/// With two changes in progress, a majority of the first list and a majority of the last one might not overlap.
#[test]
fn a_second_voter_is_not_added_before_the_first_is_committed() {
    let mut cluster = founded(3, 5, 810);
    cluster.nodes[2].timing.membership_check_interval = Duration::from_millis(20);
    cluster.crash(2);
    cluster.start(2);
    cluster.settle_under(2);
    admit(&mut cluster, 3);
    admit(&mut cluster, 4);
    // The coordinator appends entries, but none reaches the other voters.
    cluster.network.starve(0, true);
    cluster.network.starve(1, true);
    cluster.start(3);
    cluster.start(4);
    let adds = |cluster: &Cluster| {
        let log = &cluster.nodes[2].disk.content.log;
        log.iter().filter(|entry| matches!(entry.payload, Payload::AddVoter(_))).count()
    };
    cluster.until("one is added", 5 * S, |cluster| adds(cluster) == 1);
    cluster.pass(2 * S);
    assert_eq!(adds(&cluster), 1, "no second one is added");
    assert_eq!(voters(&cluster).len(), 3, "it is not committed");
    cluster.network.starve(0, false);
    cluster.network.starve(1, false);
    until_members(&mut cluster, &[0, 1, 2, 3, 4]);
}

/// The coordinator has stored the change, and is cut off before any other servidor has.
#[test]
fn an_unreplicated_change_is_lost_with_its_coordinator() {
    let mut cluster = founded(3, 4, 811);
    cluster.settle_under(2);
    cluster.start(3);
    admit(&mut cluster, 3);
    for node in [0, 1, 3] {
        cluster.network.starve(node, true);
    }
    let stored = |cluster: &Cluster| {
        cluster.nodes[2].disk.content.log.iter().any(|entry| matches!(entry.payload, Payload::AddVoter(_)))
    };
    cluster.until("it is stored by the coordinator only", 5 * S, stored);
    cluster.partition(&[&[0, 1, 3], &[2]]);
    for node in [0, 1, 3] {
        cluster.network.starve(node, false);
    }
    cluster.until("the others go on without it", 10 * S, |cluster| cluster.coordinator() == Some(1));
    until_members(&mut cluster, &[0, 1, 2, 3]);
    cluster.heal();
    cluster.settle();
}

#[test]
fn a_founder_that_is_alone_on_its_list_founds_no_second_cluster() {
    let mut cluster = founded(3, 3, 812);
    let first = cluster.status(2).cluster;
    cluster.crash(0);
    cluster.wipe(0);
    cluster.nodes[0].genesis = names(&[0]);
    cluster.start(0);
    cluster.until("it is a voter again", 20 * S, |cluster| {
        cluster.nodes[0].replica.is_some() && cluster.status(0).role == Role::Follower
    });
    assert_eq!(cluster.status(0).cluster, first);
}

#[test]
fn a_new_voter_keeps_its_own_rank_if_that_is_free() {
    let mut cluster = founded(3, 5, 813);
    cluster.nodes[3].rank = Some(2);
    cluster.nodes[4].rank = Some(9);
    for node in [3, 4] {
        cluster.start(node);
        admit(&mut cluster, node);
    }
    until_members(&mut cluster, &[0, 1, 2, 3, 4]);
    let ranks: Vec<u64> = cluster.reference_log.voter_set().voters().iter().map(|voter| voter.rank).collect();
    let first = if ranks[3] == 4 { [1, 2, 3, 4, 9] } else { [1, 2, 3, 10, 9] };
    assert_eq!(ranks, first);
}

#[test]
fn clusters_of_one_to_seven_work_without_a_minority() {
    for count in 1..=7 {
        let mut cluster = Cluster::founded(count, 820 + count as u64);
        assert_eq!(voters(&cluster).len(), count);
        (0..(count - 1) / 2).for_each(|node| cluster.crash(node));
        cluster.logged_in(count - 1, "r1");
    }
}

#[test]
fn invalid_changes_of_the_members_are_rejected() {
    let mut cluster = founded(1, 1, 830);
    let last = Payload::RemoveDesiredMember { name: name(0) };
    assert_eq!(ask(&mut cluster, "1", last.clone()), Outcome::Refused(Refusal::LastMember));
    assert_eq!(ask(&mut cluster, "1", last), Outcome::Refused(Refusal::LastMember), "again");
    let bad = Payload::AddDesiredMember { name: "no name".to_owned() };
    assert_eq!(ask(&mut cluster, "2", bad), Outcome::Refused(Refusal::BadServerName));
    cluster.pass(2 * S);
    assert_eq!(voters(&cluster), ["s1"]);
}

#[test]
fn only_peers_that_are_neither_voters_nor_desired_expire_soon() {
    let mut cluster = founded(3, 3, 831);
    dismiss(&mut cluster, 2);
    until_members(&mut cluster, &[0, 1]);
    cluster.crash(2);
    cluster.crash(1);
    cluster.pass(90 * S);
    let known: Vec<String> = cluster.status(0).peers.into_iter().map(|peer| peer.id.name).collect();
    assert_eq!(known, ["s2"], "a voter that is down is known, one that left is not");
}

/// Operators wait for this before they delete a servidor.
#[test]
fn status_shows_a_removal_once_it_is_committed() {
    let mut cluster = founded(3, 4, 832);
    cluster.settle_under(2);
    // No entry reaches the two that stay with the coordinator.
    dismiss(&mut cluster, 0);
    for node in [0, 1] {
        cluster.network.starve(node, true);
    }
    let names = |voters: &[papo_protocol::voters::Voter]| -> Vec<String> {
        voters.iter().map(|voter| voter.id.name.clone()).collect()
    };
    cluster.until("it is appended", 5 * S, |cluster| names(&cluster.status(2).voters) == ["s2", "s3"]);
    cluster.pass(300 * MS);
    assert_eq!(names(&cluster.status(2).committed_voters), ["s1", "s2", "s3"], "not committed yet");
    cluster.network.starve(1, false);
    cluster
        .until("it is decided", 5 * S, |cluster| names(&cluster.status(2).committed_voters) == ["s2", "s3"]);
}

/// It cannot be removed yet, and it has the highest rank. If it became coordinator, it would have to transfer its leadership
/// again.
#[test]
fn a_dismissed_servidor_does_not_coordinate_if_another_can() {
    let mut cluster = founded(3, 3, 833);
    cluster.settle_under(2);
    cluster.crash(0);
    dismiss(&mut cluster, 2);
    cluster.until("both know that it is dismissed", 5 * S, |cluster| {
        [1, 2].iter().all(|node| cluster.status(*node).desired == ["s1", "s2"])
    });
    // The commit index is stored with the next entries, and applied right after a restart.
    for id in ["r1", "r2"] {
        cluster.logged_in(1, id);
    }
    cluster.pass(S);
    assert_eq!(cluster.coordinator(), Some(2), "without it nobody could decide");
    for _ in 0..3 {
        cluster.crash(2);
        cluster.pass(S);
        cluster.start(2);
        cluster.settle();
        assert_eq!(cluster.coordinator(), Some(1));
    }
    cluster.pass(10 * S);
    assert_eq!(cluster.coordinator(), Some(1), "the dismissed one does not ask for leadership");
}

/// Found by seed 33939: in a quiet chat, a disk that accepts no writes is only a few entries behind.
#[test]
fn a_servidor_with_a_stuck_disk_does_not_become_a_voter() {
    let mut cluster = founded(1, 2, 84);
    cluster.set_disk(1, Health::Stuck);
    cluster.start(1);
    admit(&mut cluster, 1);
    cluster.pass(10 * S);
    assert_eq!(voters(&cluster), names(&[0]), "it has stored nothing");
    cluster.logged_in(0, "ana");
    cluster.set_disk(1, Health::Well);
    until_members(&mut cluster, &[0, 1]);
}
