//! Retention while clocks are wrong, coordinators die and disks are lost.

use papo_fuzz::samples::name;
use papo_protocol::log::{Index, Payload};
use papo_protocol::operation::{CreateChannel, SendMessage, SendToChannel, SetRetention};
use papo_protocol::{Expiry, Operation};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::S;
use papo_simulator::plan::ServicesPlan;

pub(crate) const DAY: i64 = 86_400 * S as i64;

/// A chat that erases after ten days. Only servidores with services make writes of their own.
pub(crate) fn chat(seed: u64) -> Cluster {
    let mut cluster = Cluster::new(3, seed);
    cluster.surround(
        &ServicesPlan { people: 0, requests: 0, think: 1, wordy: 0, strict: false },
        false,
        seed,
    );
    cluster.on_one_machine();
    cluster.start_all();
    cluster.settle();
    cluster.logged_in(0, "ana");
    write(&mut cluster, "ana", CreateChannel { channel: name("geral").into(), private: false });
    write(&mut cluster, "", SetRetention::new(None, 10));
    cluster
}

pub(crate) fn write(cluster: &mut Cluster, author: &str, operation: impl Into<Operation>) -> Index {
    let (node, id) =
        (cluster.coordinator().expect("it has settled"), format!("r{}", cluster.reference_log.last()));
    let token = cluster.write(node, author, &id, operation.into(), 5 * S);
    cluster.carried_out(token)
}

pub(crate) fn say(cluster: &mut Cluster, count: usize) {
    for number in 0..count {
        if number % 4 == 0 {
            write(cluster, "ana", SendMessage::new(name("ana").into(), "oi".into()));
        } else {
            write(cluster, "ana", SendToChannel::new(name("geral").into(), "oi".into()));
        }
    }
}

fn pass_days(cluster: &mut Cluster, days: i64) {
    cluster.skip((days * DAY).cast_unsigned());
}

pub(crate) fn restart_all(cluster: &mut Cluster) {
    (0..3).for_each(|node| cluster.crash(node));
    cluster.start_all();
    cluster.settle();
}

fn texts_on(cluster: &Cluster, node: usize) -> usize {
    let log = cluster.nodes[node].disk.content.log.iter();
    log.filter_map(|entry| entry.payload.operation()?.text()?.as_str()).count()
}

#[test]
fn one_clock_that_is_ahead_erases_nothing() {
    for wrong in 0..3 {
        let mut cluster = chat(40);
        say(&mut cluster, 4);
        cluster.jump_clock(wrong, 3_000 * DAY);
        cluster.pass(3 * S);
        // The wrong clock and a right one are alone after a restart, each time with another right one.
        for absent in (0..3).filter(|node| *node != wrong) {
            (0..3).for_each(|node| cluster.crash(node));
            (0..3).filter(|node| *node != absent).for_each(|node| cluster.start(node));
            cluster.settle();
            // The wrong clock outlasts every wait.
            pass_days(&mut cluster, 2);
            cluster.pass(3 * S);
            cluster.start(absent);
        }
        cluster.settle();
        assert_eq!([0, 1, 2].map(|node| texts_on(&cluster, node)), [4; 3], "the clock of {wrong}");
    }
}

/// All clocks were wrong at a start, which has moved the log's time for good.
#[test]
fn an_agreed_time_that_is_ahead_of_the_clocks_erases_nothing() {
    let mut cluster = chat(41);
    write(&mut cluster, "", SetRetention::new(None, 0));
    say(&mut cluster, 4);
    cluster.set_clock_error(100 * DAY);
    restart_all(&mut cluster);
    cluster.pass(5 * S);
    cluster.set_clock_error(0);
    cluster.pass(5 * S);
    // No wait is left that could protect the messages.
    pass_days(&mut cluster, 2);
    cluster.pass(5 * S);
    let set = write(&mut cluster, "", SetRetention::new(None, 10));
    let entries = cluster.reference_log.entries();
    assert!(entries[set as usize - 1].time.nanos_after(entries[1].time) > 99 * DAY);
    cluster.pass(5 * S);
    assert_eq!(texts_on(&cluster, 0), 4);
}

#[test]
fn an_idle_chat_erases_on_time_although_its_coordinator_dies_midway_with_its_disk() {
    let mut cluster = chat(42);
    say(&mut cluster, 600);
    pass_days(&mut cluster, 6);
    cluster.pass(5 * S);
    say(&mut cluster, 3);
    pass_days(&mut cluster, 6);
    cluster.until("the first messages expire", 10 * S, |cluster| {
        cluster
            .reference_log
            .entries()
            .last()
            .is_some_and(|entry| matches!(entry.payload, Payload::Expire(_)))
    });
    let lost = cluster.coordinator().expect("it has just written");
    assert!(texts_on(&cluster, lost) > 300, "it is not done yet");
    cluster.crash(lost);
    cluster.wipe(lost);
    cluster.settle();
    cluster.start(lost);
    cluster.until("only the young messages are left", 60 * S, |cluster| {
        cluster.is_settled() && (0..3).all(|node| texts_on(cluster, node) == 3)
    });
    cluster.pass(20 * S);
    cluster.settle();
    let last = cluster.reference_log.last();
    cluster.pass(20 * S);
    assert_eq!(cluster.reference_log.last(), last, "while nothing is due, nothing is logged");
    (0..3).for_each(|node| cluster.check_erased(node));
}

/// A sweep of millions is a few megabytes of entries, and would be a gigabyte of queued erasures.
#[test]
fn a_servidor_that_missed_a_long_sweep_erases_a_part_at_a_time() {
    let mut cluster = chat(43);
    let said = write(&mut cluster, "ana", SendToChannel::new(name("geral").into(), "oi".into()));
    let setting = write(&mut cluster, "", SetRetention::new(None, 1));
    cluster.settle();
    let coordinator = cluster.coordinator().expect("it has settled");
    let away = (coordinator + 1) % 3;
    pass_days(&mut cluster, 2);
    cluster.crash(away);
    cluster.pass(5 * S);
    let coordinator = cluster.coordinator().expect("two are a majority");
    for number in 0..30 {
        let expiry = Expiry { setting, refused: vec![said; 1000], ..Expiry::default() };
        let token =
            cluster.write(coordinator, "", &format!("e{number}"), Payload::Expire(Box::new(expiry)), 5 * S);
        cluster.carried_out(token);
    }
    cluster.start(away);
    let most = std::cell::Cell::new(0);
    cluster.until("it has caught up", 60 * S, |cluster| {
        most.set(most.get().max(cluster.nodes[away].disk.backlog()));
        cluster.is_settled()
    });
    assert!((8_000..10_000).contains(&most.get()), "{most:?}");
    assert_eq!(texts_on(&cluster, away), 0);
}
