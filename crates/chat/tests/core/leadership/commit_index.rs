//! How followers learn the commit index, for which their reads and forwarded writes wait.

use papo_chat::replica::{Message, Output, Timing};
use papo_protocol::log::Index;

use crate::leadership::harness::Harness;

/// A coordinator that has broadcast `count` uncommitted entries, and its commit index.
fn with_uncommitted(count: usize) -> (Harness, Index) {
    let mut harness = Harness::started();
    harness.take_over();
    harness.keep_up(1);
    let commit = harness.order_many(count);
    harness.outputs.clear();
    (harness, commit)
}

/// The number of entries and the commit index of each batch.
fn batches(harness: &Harness) -> Vec<(usize, Index)> {
    let batch = |output: &Output| match output {
        Output::Broadcast(Message::Batch(batch)) => Some((batch.entries.len(), batch.commit)),
        _ => None,
    };
    harness.outputs.iter().filter_map(batch).collect()
}

#[test]
fn the_commit_of_a_lone_write_is_broadcast_at_once() {
    let (mut harness, before) = with_uncommitted(1);
    harness.acknowledge(before + 1);
    harness.acknowledge_by("b", before + 1);
    assert_eq!(batches(&harness), [(0, before + 1)]);
}

#[test]
fn an_earlier_commit_goes_with_the_next_entries_or_the_last_commit() {
    let (mut harness, before) = with_uncommitted(2);
    harness.acknowledge(before + 1);
    assert_eq!((harness.commit(), batches(&harness)), (before + 1, Vec::new()));
    harness.forward_said(0, &["third"]);
    harness.acknowledge(before + 2);
    harness.acknowledge(before + 3);
    assert_eq!(batches(&harness), [(1, before + 1), (0, before + 3)]);
}

#[test]
fn a_heartbeat_carries_the_commit_index_if_later_entries_stall() {
    let (mut harness, before) = with_uncommitted(2);
    harness.acknowledge(before + 1);
    let committed_at = harness.now.instant;
    let tells = |output: &Output| match output {
        Output::Send { message: Message::Heartbeat(heartbeat), .. } => heartbeat.commit == before + 1,
        _ => false,
    };
    harness.until("the followers are told", |harness| harness.outputs.iter().any(tells));
    assert!(harness.now.instant.duration_since(committed_at) <= Timing::default().heartbeat);
}
