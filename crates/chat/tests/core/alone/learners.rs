//! A new disk becomes a voter once it has the log, and not before: until then every write would wait for it.

use papo_chat::replica::{Ack, Input, Message, Notice, Output, Status};
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{Index, Payload};

use crate::alone::{Alone, entry, newcomer, voter};

/// Longer than what one or two batches carry.
const ENTRIES: usize = 2_000;

/// `a` is the only voter left: `b` lost its disk and was removed, and its new disk is about to join.
fn coordinating_over(entries: usize) -> Alone {
    let lost = voter("b", 2);
    let removed = Payload::RemoveVoter { voter: lost.id.clone(), replaced_by: Some(newcomer().disk) };
    let log = [removed].into_iter().chain(vec![Payload::Noop; entries]);
    Alone::coordinating(vec![voter("a", 1), lost], CLUSTER_VERSION, log)
}

#[test]
fn a_new_disk_votes_only_once_it_has_caught_up() {
    let mut alone = coordinating_over(ENTRIES);
    let end = alone.status().last;
    for acknowledged in [None, Some(0), Some(end / 2)] {
        alone.hear(CLUSTER_VERSION, acknowledged);
        assert_eq!(alone.status().voters.len(), 1, "counted at {acknowledged:?} of {end}");
    }
    alone.hear(CLUSTER_VERSION, Some(end));
    let voters = alone.status().voters;
    assert!(voters.iter().any(|voter| voter.id == newcomer()), "it has everything: {voters:?}");
}

/// A disk may take longer to read than a learner waits before it asks again. The learner still gets the log,
/// because a read in progress is not started again.
#[test]
fn repeated_fetches_do_not_restart_a_slow_disk_read() {
    let mut alone = coordinating_over(3 * ENTRIES);
    let epoch = alone.status().epoch;
    for _ in 0..10 {
        alone.receive(Message::Fetch { epoch, after: 2 });
        alone.pass();
    }
    assert_eq!(reads(&alone).len(), 1, "it is read once");
    let entries = (3..=5).map(|index| entry(index, Payload::Noop)).collect();
    let read = reads(&alone)[0];
    alone.handle(Input::LogRead { read, entries });
    assert_eq!(fetched(&alone), [5], "and answered");
    alone.receive(Message::Fetch { epoch, after: 5 });
    assert_eq!(reads(&alone).len(), 2, "what follows is another question");
    // If that read fails, the next request starts a new one.
    let read = reads(&alone)[1];
    alone.handle(Input::LogRead { read, entries: Vec::new() });
    alone.receive(Message::Fetch { epoch, after: 5 });
    assert_eq!(reads(&alone).len(), 3);
}

#[test]
fn a_coordinator_that_cannot_read_repeats_its_offer_ever_more_slowly() {
    let mut alone = coordinating_over(3 * ENTRIES);
    alone.hear(CLUSTER_VERSION, Some(Index::MAX));
    alone.outputs.clear();
    // For 20 seconds, the successor follows and fetches, but does not campaign.
    for _ in 0..200 {
        let Status { epoch, last, .. } = alone.status();
        let heartbeat_sent_at = alone.now.instant.as_nanos();
        alone.receive(Message::Ack(Ack { epoch, match_index: last, heartbeat_sent_at }));
        alone.receive(Message::Fetch { epoch, after: 2 });
        let read = reads(&alone).pop().expect("it is not in memory");
        alone.handle(Input::LogRead { read, entries: Vec::new() });
        alone.pass();
    }
    let is_offer = |output: &&Output| matches!(output, Output::Notice(Notice::TransfersLeadership(_)));
    assert_eq!(alone.outputs.iter().filter(is_offer).count(), 5, "after 0, 1, 3, 7 and 15 seconds");
}

/// The reads that it requested from its disk.
fn reads(alone: &Alone) -> Vec<u64> {
    let read = |output: &Output| match output {
        Output::ReadLog { read, .. } => Some(*read),
        _ => None,
    };
    alone.outputs.iter().filter_map(read).collect()
}

/// The last index of each answer to a fetch.
fn fetched(alone: &Alone) -> Vec<Index> {
    let last = |output: &Output| match output {
        Output::Send { message: Message::Fetched { entries, .. }, .. } => {
            entries.last().map(|entry| entry.index)
        }
        _ => None,
    };
    alone.outputs.iter().filter_map(last).collect()
}
