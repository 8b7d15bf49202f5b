//! What the second factor does over time. The real programs are tested with `oathtool` in `testing/processes`.

use std::time::Duration;

use papo_fuzz::MemoryChat;
use papo_protocol::Refusal;
use papo_protocol::wire::reply::Reason;
use serde_json::{Value, json};

use crate::permissions::{CODE, SECRET, team};
use crate::servidor::{CLIENT, PASSWORD, ask, send};

/// Returns Mara's recovery codes too.
fn protected() -> (MemoryChat, Value) {
    let (mut chat, _) = team();
    let keys = json!({"secret": SECRET, "code": CODE, "password": PASSWORD});
    let codes = ask(&mut chat, "mara", "enable_second_factor", keys).unwrap()["recovery_codes"].take();
    (chat, codes)
}

fn log_in(chat: &mut MemoryChat, code: &Value, id: Option<&str>) -> Option<Reason> {
    send(chat, CLIENT, "login", json!({"user": "mara", "password": PASSWORD, "code": code, "request_id": id}))
        .err()
}

#[test]
fn only_a_retry_may_bring_a_code_again() {
    let (mut chat, recovery) = protected();
    assert_eq!(log_in(&mut chat, &json!(CODE), None), Some(Refusal::CodeUsed.into()));
    for code in [json!("050 471"), json!(recovery[3].as_str().unwrap().to_uppercase())] {
        let answers = ["one", "one", "other"].map(|id| log_in(&mut chat, &code, Some(id)));
        assert_eq!(answers, [None, None, Some(Refusal::CodeUsed.into())]);
    }
    chat.time = chat.time.plus(Duration::from_mins(3));
    assert_eq!(log_in(&mut chat, &recovery[3], Some("one")), Some(Refusal::CodeUsed.into()));
}

#[test]
fn a_day_has_few_guesses_even_under_one_request_id_and_then_the_owner_gets_in() {
    let (mut chat, recovery) = protected();
    let (began, mut guesses) = (chat.state.last_applied(), 0);
    for _ in 0..24 * 120 {
        guesses +=
            u64::from(log_in(&mut chat, &json!("000000"), Some("1")) == Some(Refusal::WrongCode.into()));
        chat.time = chat.time.plus(Duration::from_secs(30));
    }
    assert_eq!((guesses, chat.state.last_applied() - began), (33, 33));
    chat.time = chat.time.plus(Duration::from_hours(1));
    assert_eq!(log_in(&mut chat, &recovery[0], None), None);
}

#[test]
fn codes_that_failed_under_a_wrong_clock_lock_nobody_out_once_it_is_corrected() {
    const DAY: i64 = 86_400_000_000_000;
    let (mut chat, recovery) = protected();
    chat.read_clock(DAY);
    for _ in 0..5 {
        log_in(&mut chat, &json!("000000"), None);
    }
    assert_eq!(log_in(&mut chat, &recovery[0], None), Some(Refusal::TooManyCodes.into()));
    chat.read_clock(0);
    assert_eq!(log_in(&mut chat, &recovery[0], None), None);
}

proptest::proptest! {
    #[test]
    fn any_text_is_refused_as_a_code_or_a_secret(text in "\\PC{1,40}|[A-Z2-7=]{1,120}") {
        let (mut chat, _) = protected();
        assert_eq!(log_in(&mut chat, &json!(text), None), Some(Refusal::WrongCode.into()));
        let keys = json!({"secret": text, "code": "x", "password": PASSWORD});
        assert!(ask(&mut chat, "eva", "enable_second_factor", keys).is_err());
    }
}
