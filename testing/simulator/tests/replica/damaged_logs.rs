//! P18: logs that are damaged on several servidores at once.

use papo_chat::replica::Notice;
use papo_fuzz::samples::name;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::{CreateChannel, DeleteMessage, SendToChannel};
use papo_simulator::checks::p18_whole::RowState::{TextDamaged, Unreadable};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::{MS, S};
use papo_simulator::coverage::Happening;

use crate::retention::write;

/// Three servidores, of which the last coordinates.
fn chat(seed: u64) -> Cluster {
    let mut cluster = Cluster::founded(3, seed);
    cluster.logged_in(2, "ana");
    write(&mut cluster, "ana", CreateChannel { channel: name("geral").into(), private: false });
    cluster
}

fn say(cluster: &mut Cluster, text: &str) -> Index {
    write(cluster, "ana", SendToChannel::new(name("geral").into(), text.into()))
}

/// Writes so much that no servidor has the earlier entries in memory.
fn fill_memory(cluster: &mut Cluster) {
    for _ in 0..70 {
        say(cluster, &"!".repeat(64 << 10));
    }
    cluster.settle();
}

fn stop_all(cluster: &mut Cluster) {
    cluster.settle();
    (0..3).for_each(|node| cluster.crash(node));
}

fn has_text(cluster: &Cluster, node: usize, index: Index) -> bool {
    cluster.nodes[node].disk.content.log[index as usize - 1].holds(ErasableData::Text(index))
}

fn names_a_loss(cluster: &Cluster) -> bool {
    cluster.notices.iter().any(|(_, _, notice)| matches!(notice, Notice::TextLost(_) | Notice::EntryLost(_)))
}

/// Waits until all logs are whole and the chat works, and checks that no text has gone unnoticed.
#[track_caller]
fn recover(cluster: &mut Cluster) {
    cluster.until("all logs are whole", 30 * S, Cluster::logs_are_whole);
    cluster.settle();
    say(cluster, "de novo");
    cluster.settle();
    for node in 0..3 {
        cluster.check_texts(node);
        cluster.check_erased(node);
    }
}

#[test]
fn three_stopped_servidores_with_different_damage_repair_each_other() {
    // After more messages, they start from snapshots that cover the damage.
    for (state, more) in [(Unreadable, 1), (TextDamaged, 0), (Unreadable, 40), (TextDamaged, 40)] {
        let mut cluster = chat(70);
        let messages = ["um", "dois", "três"].map(|text| say(&mut cluster, text));
        for _ in 0..more {
            say(&mut cluster, "mais");
        }
        stop_all(&mut cluster);
        for (node, message) in messages.into_iter().enumerate() {
            cluster.damage_entries(node, message..=message, state);
        }
        cluster.start_all();
        recover(&mut cluster);
        assert!(!names_a_loss(&cluster));
    }
}

#[test]
fn nothing_is_called_lost_by_a_servidor_that_cannot_read_who_the_voters_are() {
    let mut cluster = chat(71);
    let message = say(&mut cluster, "um");
    stop_all(&mut cluster);
    cluster.damage_entries(0, 1..=1, Unreadable);
    cluster.damage_entries(0, message..=message, TextDamaged);
    cluster.start(0);
    cluster.pass(10 * S);
    cluster.start_all();
    recover(&mut cluster);
    assert!(!names_a_loss(&cluster));
}

#[test]
fn two_cut_ends_are_restored_from_the_third_servidor() {
    for whole in 0..3 {
        let mut cluster = chat(72);
        let first = say(&mut cluster, "um");
        say(&mut cluster, "dois");
        stop_all(&mut cluster);
        cluster.cut_log((whole + 1) % 3, first);
        cluster.cut_log((whole + 2) % 3, 0);
        cluster.start_all();
        recover(&mut cluster);
    }
}

#[test]
fn a_candidate_that_is_behind_does_not_keep_cut_ends_from_being_restored() {
    let mut cluster = Cluster::founded(5, 82);
    cluster.crash(4);
    cluster.settle();
    let login = cluster.logged_in(3, "ana");
    cluster.settle();
    (0..4).for_each(|node| cluster.crash(node));
    (0..3).for_each(|node| cluster.cut_log(node, login - 1));
    cluster.start_all();
    cluster.until("all logs are whole", 5 * S, Cluster::logs_are_whole);
}

#[test]
fn a_confirmed_write_that_all_have_lost_is_named_and_never_replaced() {
    let mut cluster = chat(73);
    let message = say(&mut cluster, "um");
    stop_all(&mut cluster);
    (0..3).for_each(|node| cluster.cut_log(node, message - 1));
    cluster.start_all();
    cluster.pass(20 * S);
    for node in 0..3 {
        assert!(!cluster.serves(node));
        assert_eq!(cluster.damage(node).waits_for, Some(message..=message));
    }
}

#[test]
fn an_entry_that_nobody_can_read_is_named_and_never_replaced() {
    let mut cluster = chat(74);
    let message = say(&mut cluster, "um");
    say(&mut cluster, "dois");
    say(&mut cluster, "três");
    stop_all(&mut cluster);
    (0..3).for_each(|node| cluster.damage_entries(node, message..=message, Unreadable));
    cluster.start_all();
    cluster.pass(20 * S);
    assert_eq!(cluster.coordinator(), None);
    assert!(cluster.notices.iter().any(|(_, _, notice)| *notice == Notice::EntryLost(message)));
    cluster.check_damage_is_named();
}

#[test]
fn a_text_that_nobody_has_costs_only_that_text_and_is_named_until_it_is_deleted() {
    let mut cluster = chat(75);
    let message = say(&mut cluster, "um");
    stop_all(&mut cluster);
    (0..3).for_each(|node| cluster.damage_entries(node, message..=message, TextDamaged));
    for _ in 0..2 {
        cluster.start_all();
        recover(&mut cluster);
        (0..3).for_each(|node| assert_eq!(cluster.damage(node).lost_texts, [message]));
        stop_all(&mut cluster);
    }
    cluster.start_all();
    cluster.settle();
    write(&mut cluster, "ana", DeleteMessage::new(message));
    cluster.settle();
    (0..3).for_each(|node| assert!(cluster.damage(node).lost_texts.is_empty()));
}

#[test]
fn nothing_is_lost_while_the_last_good_copy_is_away() {
    for state in [Unreadable, TextDamaged] {
        let mut cluster = chat(76);
        let message = say(&mut cluster, "um");
        say(&mut cluster, "dois");
        stop_all(&mut cluster);
        for node in [0, 1] {
            cluster.damage_entries(node, message..=message, state);
            cluster.start(node);
        }
        cluster.pass(20 * S);
        cluster.start(2);
        recover(&mut cluster);
        assert!(!names_a_loss(&cluster));
    }
}

#[test]
fn the_last_good_copy_may_be_at_a_servidor_that_has_missed_the_next_epoch() {
    let mut cluster = chat(77);
    let message = say(&mut cluster, "um");
    cluster.settle();
    cluster.partition(&[&[0, 1], &[2]]);
    cluster.until("another one coordinates", 5 * S, |cluster| {
        cluster.coordinator() == Some(1) && cluster.serves(1)
    });
    say(&mut cluster, "dois");
    cluster.pass(S);
    for node in [0, 1] {
        cluster.crash(node);
        cluster.damage_entries(node, message..=message, Unreadable);
    }
    cluster.heal();
    cluster.start_all();
    recover(&mut cluster);
}

#[test]
fn the_last_good_copy_may_be_at_a_servidor_that_must_catch_up_across_it() {
    let mut cluster = chat(83);
    let message = say(&mut cluster, "um");
    cluster.settle();
    // Its disk does not know yet that the message is committed.
    cluster.crash(0);
    fill_memory(&mut cluster);
    [1, 2].into_iter().for_each(|node| cluster.damage_entries(node, message..=message, Unreadable));
    cluster.start(0);
    recover(&mut cluster);
}

#[test]
fn an_entry_that_a_dead_coordinator_has_left_is_no_copy() {
    for is_running in [false, true] {
        let mut cluster = chat(78);
        cluster.settle();
        let contested = cluster.reference_log.last() + 1;
        cluster.partition(&[&[0, 1], &[2]]);
        cluster.log_in(2, "fantasma", S);
        cluster.pass(50 * MS);
        cluster.crash(2);
        assert_eq!(cluster.nodes[2].disk.content.last_index(), contested);
        cluster.heal();
        cluster.settle_under(1);
        if is_running {
            fill_memory(&mut cluster);
        } else {
            say(&mut cluster, "um");
            cluster.settle();
            cluster.crash(0);
        }
        cluster.crash(1);
        cluster.damage_entries(0, contested..=contested, Unreadable);
        if !is_running {
            cluster.start(0);
        }
        cluster.start(2);
        cluster.pass(10 * S);
        assert!(!cluster.nodes[0].disk.content.is_whole());
        cluster.start(1);
        recover(&mut cluster);
    }
}

#[test]
fn a_servidor_that_has_missed_a_deletion_does_not_bring_the_text_back() {
    for is_deleted_first in [true, false] {
        let mut cluster = chat(79);
        let message = say(&mut cluster, "segredo");
        fill_memory(&mut cluster);
        cluster.network.starve(0, true);
        cluster.partition(&[&[0], &[1, 2]]);
        if is_deleted_first {
            write(&mut cluster, "ana", DeleteMessage::new(message));
            cluster.pass(S);
        }
        [1, 2].into_iter().for_each(|node| cluster.damage_entries(node, message..=message, Unreadable));
        cluster.pass(8 * S);
        if !is_deleted_first {
            write(&mut cluster, "ana", DeleteMessage::new(message));
        }
        cluster.heal();
        cluster.pass(20 * S);
        assert!(has_text(&cluster, 0, message), "it has not heard of the deletion");
        [1, 2].into_iter().for_each(|node| cluster.check_erased(node));
        cluster.network.starve(0, false);
        recover(&mut cluster);
    }
}

#[test]
fn a_learner_gets_an_entry_that_its_coordinator_cannot_read() {
    let mut cluster = chat(80);
    let message = say(&mut cluster, "um");
    fill_memory(&mut cluster);
    let epoch = cluster.epoch();
    cluster.crash(0);
    cluster.wipe(0);
    cluster.damage_entries(2, message..=message, Unreadable);
    cluster.start(0);
    cluster.until("it has caught up", 2 * S, |cluster| {
        cluster.status(0).applied == cluster.reference_log.last()
    });
    assert!(cluster.coverage.of(Happening::ReadBackMetDamage) > 0);
    assert!(has_text(&cluster, 0, message));
    assert_eq!(cluster.epoch(), epoch, "the coordinator stays");
}

#[test]
fn a_servidor_that_has_lost_an_entry_elects_nobody_who_lacks_it() {
    for is_cut in [true, false] {
        let mut cluster = chat(81);
        cluster.settle();
        cluster.network.starve(0, true);
        let message = say(&mut cluster, "um");
        say(&mut cluster, "dois");
        [1, 2].into_iter().for_each(|node| cluster.crash(node));
        if is_cut {
            cluster.cut_log(1, message - 1);
        } else {
            cluster.damage_entries(1, message..=message, Unreadable);
        }
        // The first servidor forgets how much the second had stored.
        cluster.crash(0);
        cluster.network.starve(0, false);
        [0, 1].into_iter().for_each(|node| cluster.start(node));
        cluster.pass(20 * S);
        assert_eq!(cluster.coordinator(), None);
        cluster.start(2);
        recover(&mut cluster);
    }
}
