use std::time::Duration;

use papo_client::session::Session;
use papo_client::{Ask, Event, Saved, SessionOptions};
use papo_protocol::ConversationName;
use papo_protocol::query::{Query, Sync};
use papo_protocol::wire::reply::{Answer, Reason, SyncPage};
use papo_protocol::wire::request::Body;

use crate::session::harness::{
    Harness, done, in_channel, in_geral, in_private, join, page, publish, welcome,
};

fn geral() -> Vec<String> {
    vec!["geral".to_owned()]
}

fn saved() -> Saved {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(25, "geral"), 0);
    harness.session.saved().expect("it is logged in")
}

/// The login that resumes an earlier session.
fn come_back() -> Ask {
    Ask::Login {
        user: "ana".to_owned(),
        saved: Some(saved()),
        password: None,
        invitation: None,
        register: true,
    }
}

#[test]
fn a_new_session_continues_where_the_last_one_stopped() {
    let mut harness = Harness::new();
    harness.ask("login", come_back());
    assert_eq!(harness.last().request.session.as_deref(), Some("token"));
    assert_eq!(harness.last().request.seen, 25, "a servidor that lags would not know the user");
    harness.answer_last(40, welcome("token"));
    assert!(harness.subscribed.contains(&ConversationName::Channel("geral".to_owned())));
    assert_eq!(harness.syncs(), [20]);
    let missed = vec![in_channel(25, "geral"), in_private(30, "bia", "ana"), in_channel(31, "geral")];
    harness.answer_last(40, page(40, missed, geral()));
    assert_eq!(harness.shown(), [30, 31]);
    assert!(harness.events.contains(&Event::CaughtUp { upto: 40, missed: 2 }));
}

#[test]
fn positions_of_another_cluster_are_forgotten() {
    let mut harness = Harness::new();
    harness.ask("login", come_back());
    harness.answer_last(3, welcome("other"));
    assert_eq!(harness.syncs(), [0]);
    assert_eq!(harness.session.seen(), 3);
    assert_eq!(harness.session.saved().expect("it is logged in").token, "other");
}

#[test]
fn a_login_works_in_a_cluster_whose_log_is_shorter() {
    let mut harness = Harness::new();
    harness.ask("login", come_back());
    harness.fail_last(Reason::Ahead);
    assert_eq!(harness.last().request.seen, 0, "one word is enough: a majority stands behind it");
    assert_eq!(harness.last().request.request_id.as_deref(), Some("login"));
    harness.answer_last(3, welcome("other"));
    assert_eq!(harness.syncs(), [0]);
    assert_eq!(harness.last().request.seen, 3);
}

#[test]
fn a_restored_history_is_shown_from_the_end_of_the_backup() {
    let mut harness = Harness::new();
    harness.ask("login", come_back());
    harness.answer_last(40, welcome("token"));
    let Body::Read(Query::Sync(Sync { since: 20, at: Some(_), .. })) = harness.last().request.body else {
        panic!("{:?}", harness.last().request)
    };
    let Answer::Sync(new) = page(40, vec![in_channel(12, "geral"), in_channel(24, "geral")], geral()) else {
        unreachable!()
    };
    harness.answer_last(40, Answer::Sync(SyncPage { restored: Some(10), ..new }));
    assert_eq!(harness.shown(), [12, 24], "other messages had these numbers before");
}

#[test]
fn progress_is_sent_after_the_messages_that_it_covers() {
    let mut harness = reporting();
    harness.deliver(in_channel(11, "geral"), 0);
    let [Event::Message(shown), Event::Progress(saved)] = harness.events.as_slice() else {
        panic!("{:?}", harness.events)
    };
    assert_eq!((shown.record.index, saved.channels["geral"], saved.complete), (11, 11, 10));
}

#[test]
fn a_lean_session_reports_the_progress_of_deliveries_together() {
    let mut harness = reporting_as(Session::lean);
    harness.deliver(in_channel(11, "geral"), 0);
    harness.deliver(in_channel(12, "geral"), 11);
    harness.pass(Duration::from_secs(10));
    let positions = harness.events.iter().filter_map(|event| match event {
        Event::Progress(saved) => Some(saved.channels["geral"]),
        _ => None,
    });
    assert_eq!(positions.collect::<Vec<_>>(), [12]);
}

#[test]
fn a_lean_session_keeps_the_id_of_a_write_until_its_record_has_come() {
    for is_confirmed in [false, true] {
        let mut harness = reporting_as(Session::lean);
        harness.deliver(in_channel(12, "geral"), 11);
        let sync = harness.last().call;
        harness.ask("mine", publish("geral", "oi"));
        if is_confirmed {
            harness.answer_last(13, done());
        }
        harness.answer(
            sync,
            12,
            Ok(page(12, vec![in_channel(11, "geral"), in_channel(12, "geral")], geral())),
        );
        harness.deliver(written(13, "mine"), 12);
        assert_eq!(harness.messages().map(|it| it.own.is_some()).collect::<Vec<_>>(), [false, false, true]);
    }
}

#[test]
fn a_leave_whose_answer_was_lost_in_a_restart_is_noticed() {
    let mut harness = Harness::new();
    harness.ask("login", come_back());
    harness.answer_last(40, welcome("token"));
    let sync = harness.last().call;
    harness.ask("join", join("geral"));
    harness.answer_last(45, in_geral());
    // Made after the leave and before the join.
    harness.answer(sync, 42, Ok(page(42, Vec::new(), Vec::new())));
    assert!(harness.events.contains(&Event::Unfollowed { channel: "geral".to_owned(), upto: 25 }));
    harness.pass(Duration::from_millis(250));
    harness.answer_last(46, page(46, vec![in_channel(46, "geral")], geral()));
    assert_eq!(harness.shown(), [46]);
}

/// A message that was written after the disks were put back.
fn rewritten(index: u64) -> papo_client::Record {
    let record = in_channel(index, "geral");
    papo_client::Record { time: record.time.plus(Duration::from_secs(3600)), ..record }
}

/// A session to which 11 and 14 were delivered after its last page.
fn with_deliveries() -> Harness {
    let mut harness = Harness::with(SessionOptions { progress: true, ..SessionOptions::default() });
    harness.ask("login", Ask::login("ana"));
    harness.answer_last(10, welcome("token"));
    harness.answer_last(10, page(10, Vec::new(), geral()));
    harness.deliver(in_channel(11, "geral"), 0);
    harness.deliver(in_channel(14, "geral"), 11);
    harness
}

#[test]
fn a_delivery_of_another_history_reveals_a_restore() {
    for index in [13, 14, 20] {
        let mut harness = with_deliveries();
        harness.clear();
        harness.deliver(rewritten(index), 11);
        harness.answer_last(20, page(20, vec![in_channel(11, "geral"), rewritten(index)], geral()));
        assert_eq!(harness.events[0], Event::Restored { upto: 11 }, "14 is gone");
        assert_eq!(harness.shown(), [index]);
    }
}

#[test]
fn a_later_process_notices_that_delivered_messages_are_gone() {
    for end in [13, 30] {
        let Some(Event::Progress(saved)) = with_deliveries().events.pop() else { panic!("no progress") };
        let (user, saved) = ("ana".to_owned(), Some(saved));
        let mut harness = Harness::new();
        harness.ask("login", Ask::Login { user, saved, password: None, invitation: None, register: true });
        harness.answer_last(end, welcome("token"));
        harness.answer_last(end, page(end, vec![in_channel(11, "geral")], geral()));
        assert!(harness.events.contains(&Event::Restored { upto: 11 }), "{:?}", harness.events);
        harness.deliver(rewritten(end + 1), 11);
        assert_eq!(harness.shown(), [end + 1]);
    }
}

#[test]
fn an_imported_message_from_the_future_is_no_restore() {
    let mut harness = with_deliveries();
    harness.clear();
    harness.deliver(in_channel(20, "geral"), 15);
    let [first, second, missed, last] = [11, 14, 15, 20].map(|index| in_channel(index, "geral"));
    harness.answer_last(20, page(20, vec![first, rewritten(12), second, missed, last], geral()));
    assert_eq!(harness.shown(), [15, 20]);
}

/// A session in `geral` that reports its progress, and has caught up to index 10.
fn reporting() -> Harness {
    reporting_as(Session::new)
}

fn reporting_as(session: fn(SessionOptions) -> Session) -> Harness {
    let mut harness = Harness::new();
    harness.session = session(SessionOptions { progress: true, ..SessionOptions::default() });
    harness.ask("login", Ask::login("ana"));
    harness.answer_last(10, welcome("token"));
    harness.answer_last(10, page(10, Vec::new(), geral()));
    harness.pass(Duration::from_millis(250));
    harness.answer_last(10, page(10, Vec::new(), geral()));
    harness.clear();
    harness
}

#[test]
fn a_lean_session_that_may_have_lost_signals_catches_up_after_its_delay() {
    let mut harness = reporting_as(Session::lean);
    harness.session.signals_lost(harness.now, Duration::from_millis(100));
    harness.pass(Duration::from_millis(99));
    assert!(harness.sent.is_empty());
    harness.pass(Duration::from_millis(1));
    harness.answer_last(10, page(10, Vec::new(), geral()));
    assert!(harness.events.contains(&Event::CaughtUp { upto: 10, missed: 0 }));
}

fn written(index: u64, request: &str) -> papo_client::Record {
    let request_id = Some(request.to_owned());
    papo_client::Record { from: "ana".to_owned(), request_id, ..in_channel(index, "geral") }
}

#[test]
fn a_message_that_was_confirmed_but_not_delivered_is_not_missed_by_the_next_session() {
    let mut first = reporting();
    first.ask("mine", publish("geral", "oi"));
    first.answer_last(12, done());
    let [Event::Answered(_), Event::Progress(saved)] = first.events.as_slice() else {
        panic!("{:?}", first.events)
    };
    let (user, saved) = ("ana".to_owned(), Some(saved.clone()));
    let mut next = Harness::new();
    next.ask("login", Ask::Login { user, saved, password: None, invitation: None, register: true });
    next.answer_last(13, welcome("token"));
    let records = vec![in_channel(11, "geral"), written(12, "mine"), written(13, "from another device")];
    next.answer_last(13, page(13, records, geral()));
    let shown: Vec<_> = next.messages().map(|shown| (shown.missed, shown.own.is_some())).collect();
    assert_eq!(shown, [(true, false), (false, true), (true, false)]);
    assert!(next.events.contains(&Event::CaughtUp { upto: 13, missed: 2 }));
    assert!(next.session.saved().expect("it is logged in").written.is_empty());
}

#[test]
fn writes_whose_records_never_come_do_not_pile_up_in_the_state() {
    let mut harness = reporting();
    for index in 11..=74 {
        harness.ask(&index.to_string(), publish("not followed", "oi"));
        harness.answer_last(index, done());
    }
    harness.pass(Duration::ZERO);
    assert_eq!(harness.syncs(), [10]);
    harness.answer_last(74, page(74, Vec::new(), geral()));
    assert!(harness.session.saved().expect("it is logged in").written.is_empty());
}
