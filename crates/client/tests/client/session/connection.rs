use std::time::Duration;

use papo_client::{Ask, Event};
use papo_protocol::wire::Service;
use papo_protocol::wire::reply::{Answer, Reason};

use crate::session::harness::{Harness, done, in_channel, page, publish};

fn geral() -> Vec<String> {
    vec!["geral".to_owned()]
}

#[test]
fn the_first_answer_establishes_the_connection() {
    let mut harness = Harness::new();
    harness.ask("one", Ask::Channels);
    assert!(harness.events.is_empty());
    harness.answer_last(5, Answer::Channels(geral()));
    assert_eq!(harness.events[0], Event::Connected);
}

#[test]
fn an_idle_session_detects_a_lost_connection() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(7));
    assert_eq!(harness.events, [Event::Lost]);
    assert!(harness.syncs().len() > 2, "it goes on trying");
}

#[test]
fn an_idle_session_that_is_answered_stays_quiet() {
    let mut harness = Harness::joined();
    for _ in 0..20 {
        harness.pass(Duration::from_secs(3));
        harness.answer_last(20, page(20, Vec::new(), geral()));
    }
    assert!(harness.events.is_empty());
    assert_eq!(harness.sent.len(), 20);
}

#[test]
fn missed_messages_are_shown_before_new_ones() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(7));
    // The proxy returns before the broker.
    harness.deliver(in_channel(23, "geral"), 22);
    assert_eq!(harness.events, [Event::Lost]);
    harness.answer_last(23, page(23, [21, 22, 23].map(|index| in_channel(index, "geral")).to_vec(), geral()));
    assert_eq!(harness.events[1], Event::Connected);
    assert_eq!(harness.shown(), [21, 22, 23]);
    assert_eq!(harness.events.last(), Some(&Event::CaughtUp { upto: 23, missed: 3 }));
}

#[test]
fn a_cluster_that_rejects_all_requests_is_reported_lost_once() {
    let mut harness = Harness::joined();
    for _ in 0..200 {
        for sent in std::mem::take(&mut harness.sent) {
            let failure =
                papo_protocol::wire::reply::Failure::new(sent.request.service(), Reason::Unavailable);
            harness.answer(sent.call, 0, Err(failure));
        }
        harness.pass(Duration::from_millis(100));
    }
    let why = papo_protocol::wire::reply::Failure::new(Service::SYNC, Reason::Unavailable);
    assert_eq!(harness.events, [Event::Lost, Event::Unavailable(why)]);
}

#[test]
fn an_abandoned_request_does_not_count_as_silence() {
    let mut harness = Harness::new();
    harness.ask("one", Ask::Channels);
    harness.answer_last(5, Answer::Channels(geral()));
    harness.ask("two", Ask::Channels);
    harness.pass(Duration::from_secs(60));
    let lost = harness.events.iter().filter(|event| **event == Event::Lost).count();
    assert_eq!(lost, 1, "while it was waited for, and not again");
    assert_eq!(harness.session.next_deadline(), None);
}

#[test]
fn a_request_made_while_the_connection_is_lost_is_delivered_when_it_is_back() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(7));
    harness.ask("one", publish("geral", "oi"));
    harness.pass(Duration::from_secs(5));
    harness.answer_last(21, done());
    assert!(harness.events.contains(&Event::Connected));
}
