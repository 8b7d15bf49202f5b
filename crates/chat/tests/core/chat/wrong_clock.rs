//! What the rules of the chat make of the readings of a wrong clock. The simulator tests when a coordinator logs them.

use std::time::Duration;

use papo_chat::credentials;
use papo_protocol::Refusal;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Payload, RequestId};

use super::*;

const HOUR: i64 = 3_600_000_000_000;
const YEAR: i64 = 365 * 24 * HOUR;

fn schedule(chat: &mut MemoryChat, at: WallTime) -> Option<Refusal> {
    chat.tries("bia", "schedule", json!({"channel": "geral", "message": "oi", "at": timestamp::format(at)}))
        .err()
}

#[test]
fn chosen_dates_follow_the_wall_clock_while_timestamps_are_behind_or_ahead() {
    let chat = &mut team();
    let in_an_hour = chat.time.shifted(HOUR);
    chat.read_clock(8 * HOUR);
    assert_eq!(schedule(chat, in_an_hour), Some(Refusal::TimeHasPassed));
    chat.jump(8 * HOUR);
    chat.read_clock(-8 * HOUR);
    assert_eq!(schedule(chat, in_an_hour), None);
    // Timestamps that are ahead run at a tenth of the speed.
    chat.time = chat.time.plus(Duration::from_mins(12));
    assert_eq!(schedule(chat, in_an_hour), Some(Refusal::TimeHasPassed));
}

#[test]
fn a_jump_makes_the_chat_forget_no_request() {
    let chat = &mut team();
    let send = |chat: &mut MemoryChat| {
        chat.append(None, false, Some(RequestId::Operator("1".into())), Payload::Noop)
    };
    let first = send(chat);
    chat.jump(YEAR);
    assert_eq!(send(chat), first);
    chat.time = chat.time.shifted(26 * HOUR);
    assert_ne!(send(chat), first);
}

#[test]
fn a_message_from_the_wait_is_not_as_old_as_its_timestamp() {
    let chat = &mut team();
    chat.must("ana", "publish", json!({"channel": "geral", "message": "antes"}));
    chat.time = chat.time.shifted(HOUR);
    chat.read_clock(YEAR);
    chat.must("ana", "publish", json!({"channel": "geral", "message": "durante"}));
    chat.jump(YEAR);
    chat.must("ana", "retention", json!({"channel": "geral", "days": 7}));
    chat.time = chat.time.shifted(6 * 24 * HOUR);
    chat.expire();
    assert!(!is_stored(chat, "antes"));
    assert!(is_stored(chat, "durante"));
    chat.time = chat.time.shifted(25 * HOUR);
    chat.expire();
    assert!(!is_stored(chat, "durante"));
}

#[test]
fn a_clock_that_is_set_back_revives_no_session_that_was_ended() {
    let chat = &mut team();
    let began = chat.time;
    let session = credentials::sign_session(&chat.state, &papo_fuzz::samples::name("ana"), began, 1).unwrap();
    assert!(credentials::verify_session(&chat.state, &session, began).is_some());
    chat.must("ana", "logout", json!({"session_id": 1}));
    chat.time = chat.time.shifted(YEAR);
    chat.must("ana", "logout", json!({"session_id": 2}));
    assert!(credentials::verify_session(&chat.state, &session, began).is_none());
}
