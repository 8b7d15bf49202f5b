use papo_client::operation::{Join, SendMessage};
use papo_client::{Ask, Event, RequestOutcome, SessionOptions};

use crate::driver::harness::Harness;

#[test]
fn two_users_exchange_messages() {
    let mut harness = Harness::new(2);
    harness.fake.chat().add_channel("geral");
    let (ana, bia) = (harness.log_in("ana"), harness.log_in("bia"));
    harness.join(ana, "geral");
    harness.join(bia, "geral");
    let request = harness.publish(ana, "geral", "bom dia");
    assert!(matches!(harness.answer(&request).outcome, RequestOutcome::Stored(_)));
    assert_eq!(harness.messages(bia, 1), ["bom dia"]);
    assert_eq!(harness.messages(ana, 1), ["bom dia"]);
    let private = SendMessage::new("ana".into(), "oi".into());
    let request = harness.handle.ask(bia, private);
    assert!(matches!(harness.answer(&request).outcome, RequestOutcome::Stored(_)));
    assert_eq!(harness.messages(ana, 1), ["oi"]);
}

#[test]
fn a_thousand_sessions_share_one_thread() {
    let mut harness = Harness::new(2);
    harness.fake.chat().add_channel("geral");
    // With quick retries, so many sessions could keep a busy machine busy.
    let sessions: Vec<_> = (0..1000).map(|_| harness.handle.open(SessionOptions::default())).collect();
    for (number, session) in sessions.iter().enumerate() {
        harness.handle.ask(*session, Ask::login(&format!("bot {number}")));
    }
    for _ in &sessions {
        harness.wait("a login", |_, event| matches!(event, Event::LoggedIn { .. }).then_some(()));
    }
    for session in &sessions {
        harness.handle.ask(*session, Join { channel: "geral".into() });
    }
    for _ in &sessions {
        harness.wait("a join", |_, event| matches!(event, Event::Following { .. }).then_some(()));
    }
    harness.fake.say("ana", "geral", "bom dia a todos");
    let mut shown = 0;
    while shown < sessions.len() {
        harness.wait("the message", |_, event| matches!(event, Event::Message(_)).then_some(()));
        shown += 1;
    }
}

#[test]
fn topics_that_only_share_a_prefix_are_not_shown() {
    let mut harness = Harness::new(1);
    for channel in ["ger", "geral"] {
        harness.fake.chat().add_channel(channel);
    }
    let ana = harness.log_in("ana");
    harness.join(ana, "ger");
    harness.fake.say("bia", "geral", "para outros");
    harness.fake.say("bia", "ger", "para nós");
    assert_eq!(harness.messages(ana, 1), ["para nós"]);
}

#[test]
fn stopping_ends_the_events() {
    let harness = Harness::new(1);
    harness.handle.stop();
    assert!(harness.has_ended());
}
