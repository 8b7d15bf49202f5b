//! Sessions end when the password changes, and expire after some weeks. Neither may interrupt an active client.

use std::time::Duration;

use papo_client::operation::{DeleteAccount, Logout};
use papo_client::{Ask, Event, RequestOutcome, Timing};
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::Body;
use papo_protocol::{ConversationName, Signal};

use crate::session::harness::{Harness, Sent, done, in_channel, join, page, welcome};

const DAY: Duration = Duration::from_secs(24 * 3600);
/// Longer than the pause before a retry.
const A_WHILE: Duration = Duration::from_millis(150);

fn session(sent: &Sent) -> Option<&str> {
    sent.request.session.as_deref()
}

fn history() -> Ask {
    Ask::History {
        of: ConversationName::User("bia".to_owned()),
        page: papo_client::PageRange::Newest,
        limit: 1,
    }
}

/// A day during which the process did not run.
fn sleep(harness: &mut Harness) {
    harness.now.instant = harness.now.instant + DAY;
    harness.pass(Duration::ZERO);
}

fn is_estranged(harness: &Harness) -> bool {
    harness.events.iter().any(|event| matches!(event, Event::SessionRejected(_)))
}

#[test]
fn requests_of_the_old_session_are_retried_with_the_new_one() {
    for is_answered_first in [false, true] {
        let mut harness = Harness::logged_in();
        harness.ask("history", history());
        let reading = harness.last().call;
        harness.ask("password", Ask::SetPassword("nova".to_owned().into()));
        let changing = harness.last().call;
        if is_answered_first {
            harness.answer(changing, 11, Ok(welcome("new")));
        }
        let refused = Failure::new(None, Reason::InvalidSession);
        harness.answer(reading, 11, Err(refused));
        if !is_answered_first {
            harness.answer(changing, 11, Ok(welcome("new")));
        }
        harness.pass(A_WHILE);
        if !is_answered_first {
            assert_eq!(session(harness.last()), Some("token"), "the client does not know yet");
            harness.fail_last(Reason::InvalidSession);
        }
        assert_eq!(session(harness.last()), Some("new"));
        let earlier_attempt = Failure::new(None, Reason::InvalidSession);
        harness.answer(reading, 11, Err(earlier_attempt));
        harness.fail_last(Reason::InvalidSession);
        assert!(
            matches!(harness.outcome("history"), RequestOutcome::Refused(_)),
            "the new one is no good, either"
        );
    }
}

/// Otherwise the client would log in again, which would create the account again.
#[test]
fn deleting_the_account_does_not_report_the_end_of_the_session_first() {
    let mut harness = Harness::logged_in();
    sleep(&mut harness);
    let syncing = harness.last().call;
    harness.ask("forget", Ask::Do(DeleteAccount::default().into()));
    let deleting = harness.last().call;
    let refused = Failure::new(None, Reason::InvalidSession);
    harness.answer(syncing, 11, Err(refused));
    assert!(!is_estranged(&harness));
    harness.answer(deleting, 11, Err(Failure::new(None, Reason::InvalidSession)));
    assert!(matches!(harness.outcome("forget"), RequestOutcome::Refused(_)), "it ended before");
}

/// A session whose sync was refused before its logout has an answer.
fn rejected_during_logout() -> (Harness, Sent) {
    let mut harness = Harness::joined();
    sleep(&mut harness);
    let syncing = harness.last().call;
    harness.ask("logout", Ask::Do(Logout { all: true, session_id: 0 }.into()));
    let logout = harness.last().clone();
    harness.answer(syncing, 21, Err(Failure::new(None, Reason::InvalidSession)));
    (harness, logout)
}

#[test]
fn a_write_that_ends_the_session_is_answered_before_the_end_is_reported() {
    let (mut harness, logout) = rejected_during_logout();
    harness.answer(logout.call, 21, Ok(done()));
    assert!(
        matches!(harness.events[..], [Event::Answered(_), Event::SessionRejected(_)]),
        "{:?}",
        harness.events
    );
    assert!(matches!(harness.outcome("logout"), RequestOutcome::Stored(_)));
    assert!(harness.topics.is_empty());
}

#[test]
fn the_queued_writes_of_a_rejected_session_are_refused_without_being_sent() {
    let (mut harness, logout) = rejected_during_logout();
    harness.ask("join", join("outro"));
    harness.answer(logout.call, 21, Ok(done()));
    assert!(is_estranged(&harness));
    assert_eq!(harness.outcome("join").failure().map(|it| it.reason), Some(Reason::InvalidSession));
    assert_eq!(harness.last().call, logout.call);
}

#[test]
fn a_rejected_session_shows_nothing_more_and_ends_even_if_its_write_gets_no_answer() {
    let (mut harness, logout) = rejected_during_logout();
    harness.clear();
    harness.session.signalled(&Signal::TeamChanged);
    harness.deliver(in_channel(22, "geral"), 0);
    harness.pass(Timing::default().deadline);
    assert!(!harness.events.iter().any(|event| matches!(event, Event::Message(_) | Event::Signal(_))));
    assert!(harness.sent.iter().all(|sent| sent.call == logout.call));
    assert!(is_estranged(&harness));
}

#[test]
fn a_session_ended_elsewhere_is_reported() {
    let mut harness = Harness::logged_in();
    sleep(&mut harness);
    harness.fail_last(Reason::InvalidSession);
    assert!(is_estranged(&harness));
    assert_eq!(harness.session.saved(), None);
}

#[test]
fn a_long_running_client_renews_its_session_daily() {
    let mut harness = Harness::logged_in();
    for day in 1..=60 {
        harness.clear();
        sleep(&mut harness);
        let before = format!("day {}", day - 1);
        harness.answer_last(10, page(10, Vec::new(), Vec::new()));
        let renewal = harness.last().clone();
        assert!(matches!(renewal.request.body, Body::Write(_)), "{renewal:?}");
        assert_eq!(session(&renewal), Some(if day == 1 { "token" } else { &before }));
        harness.answer(renewal.call, 10, Ok(welcome(&format!("day {day}"))));
        assert_eq!(harness.session.saved().expect("still there").token, format!("day {day}"));
    }
}
