//! Replicates a key-value store on three servidores, with nothing but this crate.

mod cluster;
mod store;

use cluster::{Answer, Cluster};
use papo_replica::Outcome;
use store::Put;

fn elected() -> Cluster {
    let mut cluster = Cluster::new();
    cluster.until("all serve", |cluster| cluster.servidores.iter().all(|servidor| servidor.serves));
    cluster
}

#[track_caller]
fn assert_done(answer: Answer) {
    assert!(matches!(answer, Answer::Written { outcome: Outcome::Done, .. }), "{answer:?}");
}

/// Waits until all three have applied the same log, and returns their common values.
fn converged(cluster: &mut Cluster) -> Vec<(&str, &str)> {
    cluster.until("all have applied one log", |cluster| {
        let is_equal = |at: usize| cluster.servidores[at].log == cluster.servidores[0].log;
        (0..3).all(|at| is_equal(at) && !cluster.replica(at).has_unapplied())
    });
    let state = cluster.replica(0).state();
    assert_eq!([cluster.replica(1).state(), cluster.replica(2).state()], [state, state]);
    state.values.iter().map(|(key, (_, value))| (key.as_str(), value.as_str())).collect()
}

#[test]
fn the_highest_rank_is_elected_and_every_servidor_takes_writes() {
    let mut cluster = elected();
    assert_eq!([0, 1, 2].map(|at| cluster.replica(at).coordinates()), [false, false, true]);
    assert_done(cluster.put(0, Put::new(1, "x", "one")));
    assert_done(cluster.put(1, Put::new(2, "y", "two")));
    assert_done(cluster.put(2, Put::new(3, "x", "three")));
    assert_eq!(converged(&mut cluster), [("x", "three"), ("y", "two")]);
    let stored: Vec<_> = cluster.servidores[0].log.iter().filter_map(|entry| entry.value()).collect();
    assert_eq!(stored, ["", "two", "three"], "the replaced value is erased");
}

#[test]
fn a_retry_gets_the_first_answer_and_changes_nothing() {
    let mut cluster = elected();
    let first = cluster.put(0, Put::new(1, "x", "old"));
    assert_done(first);
    assert_eq!(cluster.put(1, Put::new(1, "x", "other")), Answer::IdReused);
    assert_done(cluster.put(0, Put::new(2, "x", "new")));
    assert_eq!(cluster.put(1, Put::new(1, "x", "old")), first);
    assert_eq!(converged(&mut cluster), [("x", "new")]);
}

#[test]
fn writes_survive_a_killed_coordinator_which_catches_up_after_its_restart() {
    let mut cluster = elected();
    let before = cluster.put(2, Put::new(1, "x", "before"));
    assert_done(before);
    cluster.kill(2);
    // It is forwarded to the dead coordinator first.
    assert_done(cluster.put(0, Put::new(2, "y", "meanwhile")));
    assert!(cluster.replica(1).coordinates());
    assert_eq!(cluster.put(1, Put::new(1, "x", "before")), before);

    cluster.start(2);
    assert!(!cluster.replica(2).state().values.contains_key("y"));
    cluster.until("the highest rank coordinates again", |it| {
        it.replica(2).coordinates() && it.servidores[2].serves
    });
    assert_done(cluster.put(2, Put::new(3, "z", "after")));
    assert_eq!(converged(&mut cluster), [("x", "before"), ("y", "meanwhile"), ("z", "after")]);
}

#[test]
fn servidores_that_are_all_damaged_repair_each_other() {
    let mut cluster = elected();
    let values = [("a", "one"), ("b", "two"), ("c", "three"), ("d", "four")];
    for (id, (key, value)) in (1..).zip(values) {
        assert_done(cluster.put(2, Put::new(id, key, value)));
    }
    converged(&mut cluster);
    let last = cluster.servidores[0].log.len() as u64;
    (0..3).for_each(|at| cluster.kill(at));
    for (at, damaged) in [[1, last - 1], [last - 1, last], [last - 2, last]].into_iter().enumerate() {
        cluster.servidores[at].damaged = damaged.into();
        cluster.start(at);
    }
    cluster.until("all serve", |cluster| cluster.servidores.iter().all(|servidor| servidor.serves));
    assert_eq!(converged(&mut cluster), values);
    assert!(cluster.servidores.iter().all(|servidor| servidor.damaged.is_empty()));
}
