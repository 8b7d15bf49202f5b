//! Evidence that makes the verdict unknown.

use super::stories::{Ends, FAULT, Story, assert_fails, assert_passes, assert_unknown, at, seen};
use crate::judge::{CausedFault, Proof, Service};

#[test]
fn an_unobserved_fault_proves_nothing() {
    let mut story = Story::well(300);
    let proof = Proof::Missing("the pod never went away".to_owned());
    story.fault = Some(CausedFault { at: at(FAULT), until: None, proof });
    assert_unknown(&story.judged(), "the pod never went away");
}

#[test]
fn a_fault_without_acknowledgements_proves_nothing() {
    let mut story = Story::well(2000);
    story.fault =
        Some(CausedFault { at: at(FAULT + 100), until: Some(at(FAULT + 1900)), proof: seen(FAULT + 100) });
    assert_unknown(&story.judged(), "nothing was acknowledged while");
}

#[test]
fn a_drill_that_does_nothing_needs_no_proof() {
    let mut story = Story::well(100);
    story.fault = None;
    let evidence = story.judged();
    assert_passes(&evidence);
    assert_eq!(evidence.messages.acknowledged_during_fault, evidence.messages.acknowledged);
    assert_eq!(evidence.figures.coordinator_ms, None);
}

#[test]
fn unreadable_histories_leave_the_verdict_unknown() {
    let mut story = Story::well(300);
    story.missing.push("the history of s-2 could not be read".to_owned());
    assert_unknown(&story.judged(), "s-2 could not be read");
}

#[test]
fn a_broken_promise_fails_even_if_other_evidence_is_missing() {
    let mut story = Story::well(300);
    story.missing.push("the history of s-3 could not be read".to_owned());
    story.corrupt = Box::new(|records| drop(records.remove(3)));
    let evidence = story.judged();
    assert_fails(&evidence, "P1");
    assert!(evidence.because.iter().any(|why| why.contains("s-3")));
}

#[test]
fn a_load_without_messages_proves_nothing() {
    assert_unknown(&Story::new().judged(), "nothing was acknowledged");
}

#[test]
fn a_client_that_was_not_connected_at_the_end_proves_nothing() {
    let mut story = Story::well(300);
    story.load.troubles.push("eva had no connection at the end".to_owned());
    assert_unknown(&story.judged(), "eva had no connection");
}

/// There is no majority from 1 s to 4 s, and nothing succeeds in that time.
fn without_majority() -> Story {
    let mut story = Story::new();
    for sent in (100..FAULT).step_by(100) {
        story.says("ana", sent, &Ends::Acknowledged(sent + 50), true);
    }
    story.fault = Some(CausedFault { at: at(FAULT), until: Some(at(4000)), proof: seen(FAULT + 100) });
    story.expectations.service = Service::Refuses;
    story
}

#[test]
fn without_a_majority_writes_are_refused_and_later_succeed() {
    let mut story = without_majority();
    story.says("bia", 1500, &Ends::TurnedAway(2500), false);
    story.says("ana", 1600, &Ends::Acknowledged(4200), true);
    let evidence = story.judged();
    assert_passes(&evidence);
    assert!(evidence.because.iter().any(|why| why.contains("1 attempts were refused")));
    assert_eq!(evidence.messages.acknowledged_during_fault, 0);
}

#[test]
fn writes_served_without_a_majority_leave_the_verdict_unknown() {
    let mut story = without_majority();
    story.says("ana", 1500, &Ends::Acknowledged(1550), true);
    story.says("ana", 4100, &Ends::Acknowledged(4200), true);
    assert_unknown(&story.judged(), "1 messages were sent and acknowledged when");
}

#[test]
fn acknowledgements_in_flight_when_the_majority_is_lost_are_allowed() {
    let mut story = without_majority();
    story.says("ana", 1040, &Ends::Acknowledged(1150), true);
    story.says("ana", 1600, &Ends::Acknowledged(4200), true);
    assert_passes(&story.judged());
}

#[test]
fn acknowledgements_just_before_the_majority_is_seen_again_are_allowed() {
    let mut story = without_majority();
    story.says("ana", 1600, &Ends::Acknowledged(3900), true);
    story.says("ana", 4100, &Ends::Acknowledged(4200), true);
    assert_passes(&story.judged());
}

#[test]
fn without_requests_no_refusal_is_proved() {
    let mut story = without_majority();
    story.says("ana", 4100, &Ends::Acknowledged(4200), true);
    assert_unknown(&story.judged(), "no request was sent");
}

#[test]
fn a_majority_that_does_not_come_back_proves_nothing() {
    let mut story = without_majority();
    story.fault = Some(CausedFault { at: at(FAULT), until: None, proof: seen(FAULT) });
    story.says("bia", 1500, &Ends::TurnedAway(2500), false);
    assert_unknown(&story.judged(), "did not come back");
}

#[test]
fn clients_that_are_never_served_again_break_a_promise() {
    let mut story = without_majority();
    story.says("bia", 1500, &Ends::TurnedAway(2500), false);
    story.says("ana", 4100, &Ends::Open, false);
    assert_fails(&story.judged(), "P7");
}

#[test]
fn an_unanswered_request_is_not_a_refusal() {
    let mut story = without_majority();
    story.says("bia", 1200, &Ends::Silent(2900), false);
    story.says("ana", 1600, &Ends::Acknowledged(4200), true);
    assert_fails(&story.judged(), "P10");
}
