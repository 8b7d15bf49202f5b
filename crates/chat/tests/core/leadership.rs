//! The beginning of an epoch, from the candidate's side: whose votes count, whose log is taken over, whose
//! acknowledgements commit entries, and what is published. The test plays the two other voters.

mod commit_index;
mod competing;
mod far_behind;
mod harness;
mod lost;
mod serving;

use std::sync::Arc;

use papo_chat::replica::{Ack, Input, Message, Output};
use papo_protocol::clock::Lamport;
use papo_protocol::log::{DiskWrite, Entry, Index, NameRef, Payload, Position, RequestId};
use papo_protocol::{CLUSTER_VERSION, Operation, Role};

use harness::{COMMITTED, Harness, MESSAGE, entry_of, received, said};

#[test]
fn entries_of_older_epochs_are_committed_only_with_an_entry_of_the_current_one() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.acknowledge(MESSAGE.index);
    assert_eq!(
        harness.commit(),
        COMMITTED.index,
        "a majority has it, and another coordinator may still drop it"
    );
    harness.acknowledge(MESSAGE.index + 1);
    assert_eq!(harness.commit(), MESSAGE.index + 1);
}

#[test]
fn published_messages_are_not_published_again() {
    let mut harness = Harness::started();
    harness.follow_coordinator_that_published(MESSAGE.index);
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    assert_eq!(harness.published(), Vec::<Index>::new());
}

#[test]
fn a_new_coordinator_publishes_unpublished_messages_once() {
    let mut harness = Harness::started();
    harness.follow_coordinator_that_published(COMMITTED.index);
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    assert_eq!(harness.published(), [MESSAGE.index]);
}

#[test]
fn the_last_index_of_a_topic_is_published_repeatedly() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    for _ in 0..2 {
        harness.outputs.clear();
        harness.until("the channel's last index is told", |harness| {
            let tip = |output: &Output| {
                matches!(output, Output::PublishLastIndex { topic, index } if topic.of.name() == "geral" && *index == MESSAGE.index)
            };
            harness.outputs.iter().any(tip)
        });
    }
}

#[test]
fn acknowledgements_of_other_epochs_are_not_counted() {
    let mut harness = Harness::started();
    harness.take_over();
    let epoch = harness.status().epoch;
    for other in [epoch - 1, epoch + 1] {
        let ack = Ack { epoch: other, match_index: MESSAGE.index + 1, heartbeat_sent_at: 0 };
        harness.take(received("a", Message::Ack(ack)));
        assert_eq!(harness.commit(), COMMITTED.index, "what it has there is another's entry");
    }
    harness.acknowledge(MESSAGE.index + 1);
    assert_eq!(harness.commit(), MESSAGE.index + 1);
}

#[test]
fn a_coordinator_counts_itself_only_once_its_disk_has_the_entry() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    harness.disk_is_slow = true;
    harness.submit(Lamport::default());
    let written = harness.status().last;
    harness.acknowledge(written);
    assert_eq!(harness.commit(), written - 1, "one of three has it");
    harness.disk_is_slow = false;
    let id = harness.stored();
    harness.take(Input::Durable(id));
    assert_eq!(harness.commit(), written);
}

#[test]
fn an_entry_has_a_later_clock_than_its_author_had_seen() {
    let mut harness = Harness::started();
    harness.take_over();
    let seen = Lamport::new(1_000);
    harness.submit(seen);
    let written = harness.written().expect("it is appended");
    assert!(written.lamport > seen, "{written:?}");
}

#[test]
fn submissions_after_a_lost_one_are_ignored_until_the_sequence_restarts() {
    let mut harness = Harness::started();
    harness.take_over();
    let noop = harness.status().last;
    harness.forward_said(0, &["1"]);
    harness.forward_said(2, &["3"]);
    assert_eq!(harness.status().last, noop + 1, "what came between them is missing");
    harness.forward_said(0, &["2", "3"]);
    harness.forward_said(1, &["4"]);
    assert_eq!(harness.status().last, noop + 4);
}

#[test]
fn votes_of_new_disks_do_not_count() {
    let mut harness = Harness::started();
    harness.new_disks_vote = true;
    for _ in 0..300 {
        harness.pass();
        assert_ne!(harness.status().role, Role::Coordinator, "they may lack what they had acknowledged");
    }
    harness.new_disks_vote = false;
    harness.take_over();
}

#[test]
fn a_log_with_a_later_epoch_wins_over_a_longer_log() {
    let mut harness = Harness::started();
    // A coordinator has replaced this replica's entries after the first, and committed something else there.
    harness.voted = Position { epoch: 2, index: COMMITTED.index };
    let fetches = |output: &Output| matches!(output, Output::Send { message: Message::Fetch { .. }, .. });
    harness.until("the others' log is asked for", |harness| harness.outputs.iter().any(fetches));
    for _ in 0..300 {
        harness.pass();
        assert_ne!(harness.status().role, Role::Coordinator, "its own log lacks what was committed");
    }
}

#[test]
fn a_candidate_copies_the_most_up_to_date_log_before_it_coordinates() {
    let mut harness = Harness::started();
    harness.voted = Position { epoch: 2, index: MESSAGE.index };
    let fetches = |output: &Output| matches!(output, Output::Send { message: Message::Fetch { .. }, .. });
    harness.until("the others' log is asked for", |harness| harness.outputs.iter().any(fetches));
    // If two logs are equally long, it may have asked for one and then for the other.
    let asked = harness.outputs.iter().rev().find_map(|output| match output {
        Output::Send { to, message: Message::Fetch { epoch, after } } => Some((to.clone(), *epoch, *after)),
        _ => None,
    });
    let (from, epoch, after) = asked.expect("it was just seen");
    assert_eq!(after, COMMITTED.index, "what is committed is the same everywhere");
    // The later epoch has replaced this replica's message by another entry.
    let entries = vec![entry_of(2, MESSAGE.index, Payload::Noop)];
    harness.take(received(&from, Message::Fetched { epoch, previous: COMMITTED, entries }));
    harness.take_over();
    assert_eq!(harness.status().epoch, epoch, "in the same attempt");
    let positions: Vec<Position> = harness.outputs.iter().filter_map(written).flatten().collect();
    let noop = Position { epoch, index: MESSAGE.index + 1 };
    assert_eq!(positions, [harness.voted, noop]);
}

fn written(output: &Output) -> Option<Vec<Position>> {
    match output {
        Output::Persist { write: DiskWrite::Append { entries, .. }, .. } => {
            Some(entries.iter().map(|entry| entry.position()).collect())
        }
        _ => None,
    }
}

#[test]
fn a_coordinator_accepts_no_writes_during_a_leadership_transfer() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    // Lets both others answer a heartbeat.
    for _ in 0..10 {
        harness.pass();
    }
    harness.outputs.clear();
    harness.take(Input::Stop);
    let offers =
        |output: &Output| matches!(output, Output::Send { message: Message::TransferLeadership { .. }, .. });
    assert!(harness.outputs.iter().any(offers), "{:?}", harness.outputs);
    harness.submit(Lamport::default());
    assert_eq!(harness.status().last, MESSAGE.index + 1, "the write stays where it came in");
}

#[test]
fn the_cluster_version_is_raised_on_request_once_every_voter_supports_it() {
    let mut harness = Harness::started_under(CLUSTER_VERSION - 1);
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    let raised = |harness: &Harness| {
        let raises = |entry: &&Arc<Entry>| matches!(entry.payload, Payload::RaiseClusterVersion(_));
        let written = harness.outputs.iter().filter_map(|output| match output {
            Output::Persist { write: DiskWrite::Append { entries, .. }, .. } => Some(entries),
            _ => None,
        });
        written.flatten().find(raises).map(|entry| entry.payload.clone())
    };
    // `a` runs the previous release, and would have to stop at the entry that raises the cluster version.
    for _ in 0..100 {
        harness.greet("a", CLUSTER_VERSION - 1);
        harness.greet("b", CLUSTER_VERSION);
        harness.take(Input::FinishUpgrade);
        harness.pass();
    }
    assert_eq!(raised(&harness), None);
    for _ in 0..100 {
        harness.greet("a", CLUSTER_VERSION);
        harness.greet("b", CLUSTER_VERSION);
        harness.pass();
    }
    assert_eq!(raised(&harness), None, "the operator may still roll back");
    harness.take(Input::FinishUpgrade);
    assert_eq!(raised(&harness), Some(Payload::RaiseClusterVersion(CLUSTER_VERSION)));
}

#[test]
fn names_in_unapplied_entries_keep_their_ids() {
    let mut harness = Harness::started();
    harness.take_over();
    let said = || Operation::from(said("oi")).into();
    harness.submit_by(Some("ana"), RequestId::Client("1".to_owned()), said(), Lamport::default());
    assert_eq!(harness.replica.chat().last_applied(), COMMITTED.index);
    let written = harness.written().expect("it is appended");
    assert_eq!(written.author, NameRef::ById(MESSAGE.index), "{written:?}");
}

/// Entries of earlier epochs that are not committed may still be dropped, and with them what the change
/// relies on (Ongaro 2015).
#[test]
fn a_new_coordinator_changes_no_voters_before_its_first_entry_is_committed() {
    let mut harness = Harness::started_under(CLUSTER_VERSION - 1);
    harness.take_over();
    let noop = harness.status().last;
    for _ in 0..100 {
        harness.greet("a", CLUSTER_VERSION);
        harness.greet("b", CLUSTER_VERSION);
        harness.take(Input::FinishUpgrade);
        harness.pass();
    }
    assert_eq!(harness.status().last, noop, "{:?}", harness.written());
    harness.keep_up(1);
    harness.take(Input::FinishUpgrade);
    harness.keep_up(100);
    assert_eq!(harness.status().cluster_version, CLUSTER_VERSION);
}

/// Two of three voters would remain, one of them with a disk that stores nothing, so nothing could be decided
/// any more.
#[test]
fn a_coordinator_with_a_stuck_disk_does_not_count_towards_the_remaining_majority() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.order("1", Payload::RemoveDesiredMember { name: "a".to_owned() });
    harness.disk_is_slow = true;
    harness.submit(Lamport::default());
    let (epoch, last) = (harness.status().epoch, harness.status().last);
    harness.acknowledge(last);
    harness.take(received("b", Message::Ack(Ack { epoch, match_index: last, heartbeat_sent_at: 0 })));
    harness.keep_up(50);
    assert_eq!(
        (harness.commit(), harness.status().last),
        (last, last),
        "only the others store what it appends"
    );
    assert_eq!(harness.status().voters.len(), 3);
    harness.disk_is_slow = false;
    let id = harness.stored();
    harness.take(Input::Durable(id));
    harness.keep_up(100);
    assert_eq!(harness.status().voters.len(), 2);
}

/// Found by the simulator. The others have stored that the voter stays after all. The coordinator has
/// appended that, but cannot apply it yet.
#[test]
fn a_revoked_dismissal_is_not_carried_out_before_it_is_applied() {
    for delay in 0..30 {
        let mut harness = Harness::started();
        harness.take_over();
        harness.order("1", Payload::RemoveDesiredMember { name: "a".to_owned() });
        harness.keep_up(delay);
        let voters = harness.status().voters;
        harness.disk_is_slow = true;
        harness.order("2", Payload::AddDesiredMember { name: "a".to_owned() });
        harness.keep_up(50);
        assert_eq!(harness.status().voters, voters, "it was taken back after {delay} passes");
    }
}
