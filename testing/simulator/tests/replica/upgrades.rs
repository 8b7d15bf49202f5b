//! Builds of two cluster versions run side by side. The cluster checks that none ever meets an entry that it cannot read.

use papo_chat::replica::Answer;
use papo_protocol::{CLUSTER_VERSION as NEW, OLDEST_SERVED_VERSION, Role};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::{MS, S};

const OLD: u32 = NEW - 1;
const UNSERVED: u32 = OLDEST_SERVED_VERSION - 1;

fn founded_by(builds: &[u32], seed: u64) -> Cluster {
    let mut cluster = Cluster::new(builds.len(), seed);
    builds.iter().enumerate().for_each(|(node, build)| cluster.install(node, *build));
    cluster.settle();
    cluster
}

/// Founded by the old build, and now run by the new one.
fn upgraded() -> Cluster {
    let mut cluster = founded_by(&[OLD; 3], 1);
    (0..3).for_each(|node| cluster.install(node, NEW));
    cluster.settle_under(2);
    cluster
}

#[track_caller]
fn assert_version(cluster: &mut Cluster, version: u32) {
    cluster.pass(3 * S);
    cluster.settle();
    for node in 0..cluster.nodes.len() {
        assert_eq!(cluster.status(node).cluster_version, version, "{}", cluster.describe());
    }
}

#[test]
fn a_new_cluster_has_the_newest_version_that_all_founders_support() {
    for (builds, version) in [([NEW; 3], NEW), ([NEW, NEW, OLD], OLD), ([OLD, NEW, NEW], OLD)] {
        assert_version(&mut founded_by(&builds, 1), version);
    }
}

#[test]
fn a_voter_that_is_down_prevents_finishing_and_may_return_with_the_old_build() {
    let mut cluster = upgraded();
    cluster.crash(0);
    cluster.pass(5 * S);
    cluster.finish_upgrade();
    cluster.pass(S);
    cluster.install(0, OLD);
    assert_version(&mut cluster, OLD);
}

#[test]
fn a_finish_that_was_never_committed_allows_a_rollback() {
    let mut cluster = upgraded();
    cluster.partition(&[&[0, 1], &[2]]);
    cluster.finish_upgrade();
    cluster.pass(3 * S);
    assert!(cluster.nodes[2].disk.content.log.iter().any(|entry| entry.payload.sets_version() == Some(NEW)));
    cluster.heal();
    cluster.settle();
    (0..3).for_each(|node| cluster.install(node, OLD));
    assert_version(&mut cluster, OLD);
}

#[test]
fn upgrades_rollbacks_and_an_interrupted_finish_keep_all_promises() {
    for seed in 0..papo_fuzz::seed_count(20) {
        println!("seed {seed}");
        let mut rng = fastrand::Rng::with_seed(seed);
        let count = [3, 5][rng.usize(..2)];
        let mut cluster = founded_by(&vec![OLD; count], seed);
        cluster.add_clients(3, 100, 100 * MS..400 * MS);
        // One servidor keeps the old build, so every request to finish comes too early.
        let last = rng.usize(..count);
        for _ in 0..8 {
            let node = rng.usize(..count);
            cluster.install(node, if node == last || rng.u8(..3) == 0 { OLD } else { NEW });
            cluster.pass(rng.u64(..S));
            cluster.finish_upgrade();
        }
        cluster.pass(S);
        for build in [NEW, OLD, NEW] {
            for node in 0..count {
                cluster.install(node, build);
                cluster.pass(rng.u64(..S));
            }
            assert_version(&mut cluster, OLD);
        }
        let coordinator = cluster.coordinator().expect("it has settled");
        cluster.finish_upgrade();
        cluster.pass(rng.u64(..2 * MS));
        cluster.install(coordinator, NEW);
        for _ in 0..5 {
            cluster.pass(S);
            cluster.finish_upgrade();
        }
        cluster.until("all clients have their answers", 120 * S, Cluster::clients_are_done);
        assert_version(&mut cluster, NEW);
        cluster.reference_log.check_end();
    }
}

/// The versions to which the log of this servidor was raised.
fn raises(cluster: &Cluster, node: usize) -> Vec<u32> {
    let after_founding = cluster.nodes[node].disk.content.log.iter().skip(1);
    after_founding.filter_map(|entry| entry.payload.sets_version()).collect()
}

#[test]
fn the_first_coordinator_raises_an_old_log_once_and_no_further_before_anybody_serves() {
    for running in [&[0, 1, 2][..], &[0, 1], &[1, 2]] {
        let mut cluster = founded_by(&[UNSERVED; 3], 1);
        cluster.logged_in(0, "ana");
        cluster.settle();
        (0..3).for_each(|node| cluster.crash(node));
        cluster.pass(S);
        running.iter().for_each(|node| cluster.install(*node, NEW));

        cluster.until("the new build serves", 60 * S, |cluster| {
            for &node in running.iter().filter(|node| cluster.serves(**node)) {
                assert_eq!(
                    cluster.status(node).cluster_version,
                    OLDEST_SERVED_VERSION,
                    "{}",
                    cluster.describe()
                );
            }
            cluster.is_settled()
        });
        cluster.logged_in(running[0], "bia");

        // Neither the voter that was down nor a later coordinator raises it again.
        (0..3).for_each(|node| cluster.install(node, NEW));
        assert_version(&mut cluster, OLDEST_SERVED_VERSION);
        for node in 0..3 {
            assert_eq!(raises(&cluster, node), [OLDEST_SERVED_VERSION], "{running:?}");
        }
    }
}

#[test]
fn a_new_build_only_follows_an_old_log_until_the_earlier_build_has_finished_its_upgrade() {
    // The last servidor has the highest rank, and the last two are a majority.
    for new in [&[2][..], &[2, 1]] {
        let mut cluster = founded_by(&[UNSERVED; 3], 1);
        (0..3).for_each(|node| cluster.install(node, OLDEST_SERVED_VERSION));
        cluster.settle_under(2);
        for (done, &node) in new.iter().enumerate() {
            cluster.install(node, NEW);
            let end = cluster.now + 20 * S;
            while cluster.now < end {
                for &node in &new[..=done] {
                    assert_ne!(cluster.status(node).role, Role::Coordinator, "{}", cluster.describe());
                    assert!(!cluster.serves(node), "{}", cluster.describe());
                }
                cluster.pass(10 * MS);
            }
        }

        let refused = cluster.log_in(2, "ana", S);
        assert_eq!(cluster.answer_within(refused, 2 * S), Answer::NotServing);
        cluster.logged_in(0, "bia");
        assert!(raises(&cluster, 0).is_empty());

        cluster.finish_upgrade();
        assert_version(&mut cluster, OLDEST_SERVED_VERSION);
        cluster.settle_under(2);
        cluster.logged_in(2, "caio");
        assert_eq!(raises(&cluster, 2), [OLDEST_SERVED_VERSION]);
    }
}
