use std::time::Duration;

use papo_client::operation::{CreateChannel, DeleteMessage, SendToChannel};
use papo_client::{Ask, Event, Operation, Refusal, RequestOutcome, Timing};
use papo_protocol::wire::reply::{Answer, Reason};

use crate::session::harness::{Harness, done, in_channel, publish, service};

#[test]
fn an_unanswered_request_is_sent_again_byte_for_byte() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    harness.pass(Timing::default().retry * 5 / 2);
    let attempts: Vec<_> = harness.sent.iter().filter(|sent| service(sent).as_str() == "publish").collect();
    assert_eq!(attempts.iter().map(|sent| sent.attempt).collect::<Vec<_>>(), [1, 2, 3]);
    assert!(attempts.iter().all(|sent| sent.request == attempts[0].request && sent.call == attempts[0].call));
    assert_eq!(attempts[0].request.request_id.as_deref(), Some("one"));
    assert_eq!(attempts[0].request.session.as_deref(), Some("token"));
    assert_eq!(attempts[0].request.seen, 20);
}

#[test]
fn an_own_deletion_is_recognized_when_the_chat_adds_its_channel() {
    let mut harness = Harness::joined();
    let asked = DeleteMessage::new(15);
    harness.ask("one", Ask::from(Operation::from(asked.clone())));
    let mut record = in_channel(21, "geral");
    record.from = "ana".to_owned();
    record.operation = DeleteMessage { channel: Some("geral".into()), ..asked }.into();
    record.request_id = Some("one".to_owned());
    harness.deliver(record, 0);
    let own = harness.messages().next().expect("it is shown").own.clone();
    assert_eq!(own.as_ref().map(ToString::to_string).as_deref(), Some("one"));
}

#[test]
fn the_first_answer_counts_and_later_ones_are_ignored() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    harness.pass(Duration::from_millis(1500));
    let call = harness.sent[0].call;
    harness.answer(call, 21, Ok(done()));
    harness.answer(call, 21, Ok(done()));
    assert_eq!(harness.outcome("one"), &RequestOutcome::Stored(done()));
    assert_eq!(harness.answers()[0].index, 21);
}

#[test]
fn a_write_without_an_answer_ends_as_unknown() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    harness.pass(Duration::from_secs(16));
    assert!(matches!(harness.outcome("one"), RequestOutcome::Unknown(_)));
}

#[test]
fn a_read_without_an_answer_certainly_had_no_effect() {
    let mut harness = Harness::joined();
    harness.ask("one", Ask::Users);
    harness.pass(Duration::from_secs(16));
    assert!(matches!(harness.outcome("one"), RequestOutcome::Failed(_)));
}

#[test]
fn a_write_without_a_connection_is_reported_as_not_sent() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    for _ in 0..200 {
        for sent in std::mem::take(&mut harness.sent) {
            harness.session.not_sent(harness.now, sent.call);
        }
        harness.drain();
        harness.pass(Duration::from_millis(100));
    }
    assert!(matches!(harness.outcome("one"), RequestOutcome::Failed(_)));
}

#[test]
fn a_write_rejected_before_the_log_is_retried_and_then_fails() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    while harness.answers().is_empty() {
        for sent in std::mem::take(&mut harness.sent) {
            let failure = papo_protocol::wire::reply::Failure::new(service(&sent), Reason::NotOrdered);
            harness.answer(sent.call, 0, Err(failure));
        }
        harness.pass(Duration::from_millis(100));
    }
    let RequestOutcome::Failed(failure) = harness.outcome("one") else { panic!("not failed") };
    assert_eq!(failure.reason, Reason::NotOrdered);
}

#[test]
fn one_attempt_in_doubt_makes_the_whole_request_doubtful() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    // The first attempt is never answered. All later ones are rejected.
    harness.sent.clear();
    while harness.answers().is_empty() {
        for sent in std::mem::take(&mut harness.sent) {
            let failure = papo_protocol::wire::reply::Failure::new(service(&sent), Reason::NotOrdered);
            harness.answer(sent.call, 0, Err(failure));
        }
        harness.pass(Duration::from_millis(100));
    }
    assert!(matches!(harness.outcome("one"), RequestOutcome::Unknown(_)));
}

#[test]
fn an_unknown_outcome_is_settled_by_a_retry_with_the_same_id() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    harness.fail_last(Reason::Unknown);
    assert!(harness.answers().is_empty());
    harness.pass(Duration::from_millis(100));
    assert_eq!(harness.last().attempt, 2);
    assert_eq!(harness.last().request.request_id.as_deref(), Some("one"));
    harness.answer_last(21, done());
    assert_eq!(harness.outcome("one"), &RequestOutcome::Stored(done()));
}

#[test]
fn a_decision_is_final() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("nada", "oi"));
    harness.fail_last(Refusal::NoSuchChannel.into());
    let RequestOutcome::Refused(failure) = harness.outcome("one") else { panic!("not refused") };
    assert_eq!(failure.description, "Canal não existe.");
}

#[test]
fn invalid_requests_are_refused_locally() {
    let mut harness = Harness::joined();
    harness.ask("empty", publish("geral", ""));
    harness.ask("control", publish("geral", "\u{1b}[2J"));
    harness.ask("name", CreateChannel { private: false, channel: "user:ana".into() });
    assert!(harness.sent.is_empty());
    for id in ["empty", "control", "name"] {
        let RequestOutcome::Refused(failure) = harness.outcome(id) else { panic!("{id} not refused") };
        assert_eq!(failure.reason, Reason::BadRequest);
    }
}

#[test]
fn only_logged_in_users_can_send() {
    let mut harness = Harness::new();
    harness.ask("one", publish("geral", "oi"));
    assert!(harness.sent.is_empty());
    assert!(matches!(harness.outcome("one"), RequestOutcome::Refused(_)));
    let mut harness = Harness::logged_in();
    harness.ask("two", Ask::login("bia"));
    assert!(matches!(harness.outcome("two"), RequestOutcome::Refused(_)));
}

#[test]
fn writes_are_sent_one_at_a_time_in_order() {
    let mut harness = Harness::joined();
    for id in ["one", "two", "three"] {
        harness.ask(id, publish("geral", id));
    }
    for (number, id) in ["one", "two", "three"].into_iter().enumerate() {
        assert_eq!(harness.sent.len(), number + 1);
        assert_eq!(harness.last().request.request_id.as_deref(), Some(id));
        harness.answer_last(21 + number as u64, done());
    }
    let ended: Vec<_> = harness.answers().iter().map(|answered| answered.request.to_string()).collect();
    assert_eq!(ended, ["one", "two", "three"]);
}

#[test]
fn a_write_that_was_never_sent_fails() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "1"));
    harness.ask("two", publish("geral", "2"));
    harness.pass(Duration::from_secs(16));
    assert!(matches!(harness.outcome("one"), RequestOutcome::Unknown(_)));
    assert!(matches!(harness.outcome("two"), RequestOutcome::Failed(_)));
}

#[test]
fn receiving_the_own_message_confirms_the_request() {
    let mut harness = Harness::joined();
    harness.ask("one", publish("geral", "oi"));
    let call = harness.last().call;
    let mut record = in_channel(21, "geral");
    record.from = "ana".to_owned();
    record.request_id = Some("one".to_owned());
    harness.deliver(record, 0);
    assert_eq!(harness.outcome("one"), &RequestOutcome::Stored(done()));
    let shown: Vec<_> = harness.messages().collect();
    assert_eq!(shown[0].own.as_ref().map(ToString::to_string).as_deref(), Some("one"));
    harness.answer(call, 21, Ok(done()));
    assert_eq!(harness.answers().len(), 1);
}

/// Only the answer says which mentions called nobody.
#[test]
fn a_message_with_a_mention_waits_for_its_answer_and_is_stored_even_without_one() {
    for is_answered in [true, false] {
        let mut harness = Harness::joined();
        harness.ask("one", publish("geral", "oi @zeca"));
        let (call, mut record) = (harness.last().call, in_channel(21, "geral"));
        (record.from, record.request_id) = ("ana".to_owned(), Some("one".to_owned()));
        record.operation = SendToChannel::new("geral".into(), "oi @zeca".into()).into();
        harness.deliver(record, 0);
        assert_eq!(harness.answers().len(), 0);
        if is_answered {
            harness.answer(call, 21, Ok(done()));
        } else {
            harness.pass(Duration::from_secs(16));
        }
        assert_eq!(harness.outcome("one"), &RequestOutcome::Stored(done()));
    }
}

#[test]
fn every_request_contains_the_highest_index_seen() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(35, "geral"), 0);
    harness.ask("one", Ask::Users);
    assert_eq!(harness.last().request.seen, 35);
    harness.answer_last(40, Answer::Users(Vec::new()));
    harness.ask("two", Ask::Channels);
    assert_eq!(harness.last().request.seen, 40);
    harness.answer_last(38, Answer::Channels(Vec::new()));
    assert_eq!(harness.session.seen(), 40);
    assert_eq!(harness.answers()[1].seen, 40);
}

#[test]
fn a_client_ahead_of_the_log_continues_from_its_end() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    harness.fail_last(Reason::Ahead);
    assert_eq!(harness.last().request.seen, 0);
    harness.fail_last(Reason::InvalidSession);
    assert!(
        harness.events.iter().any(|event| matches!(event, Event::SessionRejected(_))),
        "it is another cluster"
    );
    assert!(harness.subscribed.is_empty());
}
