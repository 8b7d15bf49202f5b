//! Two candidates campaign for the same epoch. A candidate that cannot win gives up soon, and one that can
//! win does not.

use std::time::Duration;

use papo_chat::replica::{Input, Message, Output, Timing};
use papo_protocol::Role;
use papo_protocol::log::Position;

use crate::leadership::harness::{COMMITTED, Harness, received};

fn requests_votes(output: &Output) -> bool {
    matches!(output, Output::Send { message: Message::RequestVote { .. }, .. })
}

/// It has asked `d`, which has a higher rank, whether `d` can coordinate, and has no answer yet.
fn awaiting_election_ok() -> Harness {
    let mut harness = Harness::started();
    harness.take_over();
    harness.outrank("d");
    let status = harness.status();
    let last = Position { epoch: status.epoch, index: status.last };
    harness.heartbeat("a", status.epoch + 1, last, status.commit);
    assert_eq!(harness.status().coordinator.as_deref(), Some("a"));
    harness.outputs.clear();
    let asks_higher_rank = |output: &Output| matches!(output, Output::Send { to, message: Message::Election { .. } } if to == "d");
    harness.until("it asks who is higher", |harness| harness.outputs.iter().any(asks_higher_rank));
    assert!(!harness.outputs.iter().any(requests_votes));
    harness
}

#[test]
fn without_an_answer_from_a_higher_rank_a_servidor_campaigns() {
    let mut harness = awaiting_election_ok();
    let began = harness.now.instant;
    harness.until("it campaigns", |harness| harness.outputs.iter().any(requests_votes));
    let waited = harness.now.instant.duration_since(began);
    let round = Timing::default().election_reply_timeout;
    assert!(waited >= round && waited <= round + Duration::from_millis(20), "{waited:?}");
}

#[test]
fn a_stopping_servidor_does_not_campaign() {
    let mut harness = awaiting_election_ok();
    harness.take(Input::Stop);
    for _ in 0..100 {
        harness.pass();
    }
    assert!(!harness.outputs.iter().any(requests_votes));
}

/// How long it campaigns once it has started.
fn campaigns_for(harness: &mut Harness) -> Duration {
    let campaigns = |harness: &Harness| harness.status().role == Role::Candidate;
    harness.until("it campaigns", campaigns);
    let began = harness.now.instant;
    harness.until("it gives up", |harness| !campaigns(harness));
    assert_ne!(harness.status().role, Role::Coordinator);
    harness.now.instant.duration_since(began)
}

/// The latest time at which a competing candidate gives up.
fn soon() -> Duration {
    let Timing { election_timeout, backoff, .. } = Timing::default();
    election_timeout + backoff + Duration::from_millis(40)
}

#[test]
fn an_unanswered_candidate_campaigns_until_its_timeout() {
    let mut harness = Harness::started();
    harness.says_nothing = vec!["a", "b"];
    assert!(campaigns_for(&mut harness) >= Timing::default().candidacy_timeout);
}

#[test]
fn split_votes_shorten_the_candidacy() {
    let mut harness = Harness::started();
    harness.refuses = vec!["a"];
    harness.says_nothing = vec!["b"];
    let campaigned = campaigns_for(&mut harness);
    assert!(
        campaigned >= Timing::default().election_timeout,
        "an answer may still be on its way: {campaigned:?}"
    );
    assert!(campaigned <= soon(), "nobody gets a majority as long as both campaign: {campaigned:?}");
}

#[test]
fn a_competitor_does_not_shorten_the_candidacy_of_a_candidate_with_a_majority() {
    let mut harness = Harness::started();
    harness.refuses = vec!["a"];
    // `b` votes, and has a log that the candidate still has to take over.
    harness.voted = Position { epoch: 2, index: COMMITTED.index };
    let campaigned = campaigns_for(&mut harness);
    assert!(campaigned >= Timing::default().candidacy_timeout, "{campaigned:?}");
}

#[test]
fn a_candidate_rejected_by_a_majority_gives_up_at_once() {
    let mut harness = Harness::started();
    harness.refuses = vec!["a", "b"];
    harness.until("it asks", |harness| harness.outputs.iter().any(requests_votes));
    assert_ne!(harness.status().role, Role::Candidate);
}

#[test]
fn a_rejection_of_an_earlier_epoch_is_ignored() {
    let mut harness = Harness::started();
    harness.says_nothing = vec!["a", "b"];
    harness.until("it campaigns", |harness| harness.status().role == Role::Candidate);
    let began = harness.now.instant;
    let before = harness.status().epoch - 1;
    for from in ["a", "b"] {
        harness.take(received(from, Message::EpochRejected { epoch: before }));
    }
    harness.until("it gives up", |harness| harness.status().role != Role::Candidate);
    assert!(harness.now.instant.duration_since(began) >= Timing::default().candidacy_timeout);
}

#[test]
fn a_coordinator_steps_down_only_for_a_higher_epoch() {
    let mut harness = Harness::started();
    harness.take_over();
    let epoch = harness.status().epoch;
    harness.take(received("a", Message::EpochRejected { epoch }));
    assert_eq!(harness.status().role, Role::Coordinator);
    harness.take(received("a", Message::EpochRejected { epoch: epoch + 1 }));
    assert_ne!(harness.status().role, Role::Coordinator);
}
