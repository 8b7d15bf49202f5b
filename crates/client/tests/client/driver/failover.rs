use papo_client::{Event, RequestOutcome};

use crate::driver::harness::Harness;

fn joined(brokers: usize) -> (Harness, papo_client::SessionId) {
    let mut harness = Harness::new(brokers);
    harness.fake.chat().add_channel("geral");
    let ana = harness.log_in("ana");
    harness.join(ana, "geral");
    (harness, ana)
}

#[test]
fn an_unresponsive_broker_is_replaced_without_duplicate_messages() {
    let (mut harness, ana) = joined(2);
    for silent in [0, 1] {
        harness.fake.silence_broker(silent, true);
        harness.fake.silence_broker(1 - silent, false);
        let request = harness.publish(ana, "geral", &format!("com o {silent} calado"));
        assert!(matches!(harness.answer(&request).outcome, RequestOutcome::Stored(_)));
    }
    assert_eq!(harness.messages(ana, 2), ["com o 0 calado", "com o 1 calado"]);
    assert_eq!(harness.fake.chat().texts().len(), 2);
}

#[test]
fn a_dead_broker_is_replaced_by_another() {
    let (mut harness, ana) = joined(2);
    for dead in [0, 1] {
        harness.fake.stop_broker(dead);
        let request = harness.publish(ana, "geral", &format!("sem o {dead}"));
        assert!(matches!(harness.answer(&request).outcome, RequestOutcome::Stored(_)));
        harness.fake.start_broker(dead);
    }
    assert_eq!(harness.fake.chat().texts().len(), 2);
}

#[test]
fn a_lost_connection_is_reported_and_missed_messages_are_shown_later() {
    let (mut harness, ana) = joined(1);
    harness.event(ana, &Event::Connected);
    harness.forget_events();
    harness.fake.stop_broker(0);
    harness.fake.silence_proxy(0, true);
    harness.event(ana, &Event::Lost);
    for number in 0..5 {
        harness.fake.say("bia", "geral", &number.to_string());
    }
    harness.fake.start_broker(0);
    harness.event(ana, &Event::Connected);
    assert_eq!(harness.messages(ana, 5), ["0", "1", "2", "3", "4"]);
    let missed = harness.wait("the end of it", |_, event| match event {
        Event::CaughtUp { missed, .. } if *missed > 0 => Some(*missed),
        _ => None,
    });
    assert_eq!(missed, 5);
}

#[test]
fn requests_made_without_a_broker_are_sent_when_one_returns() {
    let (mut harness, ana) = joined(1);
    harness.forget_events();
    harness.fake.stop_broker(0);
    let request = harness.publish(ana, "geral", "paciência");
    harness.event(ana, &Event::Lost);
    harness.fake.start_broker(0);
    assert!(matches!(harness.answer(&request).outcome, RequestOutcome::Stored(_)));
    assert_eq!(harness.fake.chat().texts().len(), 1);
}
