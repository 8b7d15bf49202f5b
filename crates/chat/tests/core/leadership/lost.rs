//! Two candidates campaign for the same epoch, and one of them wins. From then on a vote for the loser is
//! void.

use papo_chat::replica::{Batch, Message, Output};
use papo_protocol::Role;
use papo_protocol::log::{Payload, Position};

use crate::leadership::harness::{COMMITTED, Harness, MESSAGE, entry_of, received};

const EPOCH: u64 = 6;

/// It voted for `a` in `EPOCH`, then followed `b`, which won the epoch and has appended an entry.
fn voted_for_a_and_followed_b() -> Harness {
    let mut harness = Harness::started();
    harness.take(received("a", Message::RequestVote { epoch: EPOCH, last: MESSAGE }));
    let entries = vec![entry_of(EPOCH, MESSAGE.index + 1, Payload::Noop)];
    let batch = Batch { epoch: EPOCH, previous: MESSAGE, entries, commit: COMMITTED.index };
    harness.take(received("b", Message::Batch(batch)));
    assert_eq!(harness.status().last, MESSAGE.index + 1);
    harness.outputs.clear();
    harness
}

#[test]
fn a_log_with_entries_of_the_winner_is_not_served_to_the_loser() {
    let mut harness = voted_for_a_and_followed_b();
    harness.take(received("a", Message::Fetch { epoch: EPOCH, after: COMMITTED.index }));
    let handed = |output: &Output| {
        matches!(output, Output::Send { message: Message::Fetched { .. }, .. } | Output::ReadLog { .. })
    };
    assert!(!harness.outputs.iter().any(handed), "{:?}", harness.outputs);
}

/// Whether `from` receives the log, with which it would coordinate in `EPOCH`.
fn hands_its_log_to(harness: &mut Harness, from: &str) -> bool {
    harness.outputs.clear();
    harness.take(received(from, Message::Fetch { epoch: EPOCH, after: COMMITTED.index }));
    let handed = |output: &Output| matches!(output, Output::Send { to, message: Message::Fetched { .. } } if to == from);
    harness.outputs.iter().any(handed)
}

#[test]
fn a_voter_serves_its_log_only_to_its_candidate() {
    let mut harness = Harness::started();
    harness.take(received("a", Message::RequestVote { epoch: EPOCH, last: MESSAGE }));
    assert!(hands_its_log_to(&mut harness, "a"));
    assert!(!hands_its_log_to(&mut harness, "b"));
}

#[test]
fn after_a_heartbeat_of_the_winner_the_log_is_not_served_to_the_loser() {
    let mut harness = Harness::started();
    harness.take(received("a", Message::RequestVote { epoch: EPOCH, last: MESSAGE }));
    harness.heartbeat("b", EPOCH, MESSAGE, COMMITTED.index);
    assert!(!hands_its_log_to(&mut harness, "a"));
}

#[test]
fn a_log_is_not_served_to_the_loser_even_if_the_winner_is_silent() {
    let mut harness = voted_for_a_and_followed_b();
    harness.others_hear_none = false;
    harness.until("the winner is suspected", |harness| harness.status().coordinator.is_none());
    assert!(!hands_its_log_to(&mut harness, "a"));
}

#[test]
fn a_vote_for_the_loser_is_not_repeated_after_entries_of_the_winner() {
    let mut harness = voted_for_a_and_followed_b();
    // This replica no longer hears the winner. The others do, so nobody campaigns for a later epoch.
    harness.others_hear_none = false;
    harness.until("the winner is suspected", |harness| harness.status().coordinator.is_none());
    harness.outputs.clear();
    harness.take(received("a", Message::RequestVote { epoch: EPOCH, last: MESSAGE }));
    let says = |wanted: fn(&Message) -> bool| move |output: &Output| matches!(output, Output::Send { to, message } if to == "a" && wanted(message));
    assert!(
        !harness
            .outputs
            .iter()
            .any(says(|message| matches!(message, Message::VoteGranted(_) | Message::VoteWithTime { .. })))
    );
    assert!(harness.outputs.iter().any(says(|message| matches!(message, Message::EpochRejected { .. }))));
}

#[test]
fn a_candidate_has_lost_if_a_voter_has_entries_of_its_epoch() {
    let mut harness = Harness::started();
    // This epoch is at least as high as any that it campaigns for.
    harness.voted = Position { epoch: u64::MAX, index: COMMITTED.index };
    for _ in 0..200 {
        harness.pass();
        assert_ne!(harness.status().role, Role::Coordinator);
    }
    let fetches = |output: &Output| matches!(output, Output::Send { message: Message::Fetch { .. }, .. });
    assert!(!harness.outputs.iter().any(fetches), "what the winner appended is not taken over");
}
