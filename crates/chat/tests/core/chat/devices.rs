//! The list of devices stands for every session that works.

use std::time::Duration;

use papo_chat::{ChatState, credentials};
use papo_fuzz::samples::{TIME, name};
use papo_protocol::log::{ClusterId, ErasableData, NameRef, Payload};
use papo_protocol::operation::{EndDevice, OperationHandler};
use papo_protocol::{DeviceId, DeviceLabel, DeviceProgram, DeviceSystem, ForkStep, Operation, Refusal};

use super::subscriptions::{endpoints, subscribe};
use super::*;

const PHONE: DeviceLabel = DeviceLabel::new(DeviceProgram::Safari, DeviceSystem::Iphone);
const SCRIPT: DeviceLabel = DeviceLabel::new(DeviceProgram::Curl, DeviceSystem::Unknown);
const DAY: Duration = Duration::from_hours(24);

fn log(chat: &mut MemoryChat, payload: Payload) {
    chat.append(None, false, None, payload).expect("it is never refused");
}

/// Gives Bia a session, or renews it, as a servidor does.
fn log_in(chat: &mut MemoryChat, id: u64, label: DeviceLabel) -> String {
    let session = credentials::sign_session(&chat.state, &name("bia"), chat.time, id).expect("an account");
    if let Some(note) = credentials::note_before_giving(&chat.state, &session, label) {
        chat.log_all(vec![note]);
    }
    session
}

fn use_session(chat: &mut MemoryChat, session: &str) {
    if let Some(used) = credentials::unnoted_use(&chat.state, session, chat.time) {
        chat.log_all(credentials::notes_of_uses(&chat.state, vec![used], chat.time));
    }
}

fn end(chat: &mut MemoryChat, asker: &str, id: DeviceId) -> Result<(), Refusal> {
    let mut request = EndDevice::new(id);
    request.use_session(&credentials::verify_session(&chat.state, asker, chat.time).expect("it works"));
    chat.write("bia", true, request.into()).map(drop)
}

fn works(chat: &MemoryChat, session: &str) -> bool {
    credentials::verify_session(&chat.state, session, chat.time).is_some()
}

fn listed(chat: &mut MemoryChat, key: &str) -> Vec<Value> {
    let list = chat.ask("bia", "devices", json!({})).expect("an account");
    list["devices"].as_array().expect("a list").iter().map(|device| device[key].clone()).collect()
}

fn is_incomplete(chat: &mut MemoryChat, user: &str) -> bool {
    chat.ask(user, "devices", json!({})).expect("an account")["incomplete"] == true
}

#[test]
fn ending_a_device_ends_its_renewals_and_pushes_and_nothing_else() {
    let mut chat = team();
    let [own, lost] = [1, 2].map(|id| log_in(&mut chat, id, PHONE));
    subscribe(&mut chat, "bia", 1, "mesa");
    subscribe(&mut chat, "bia", 2, "bolso");
    chat.must("bia", "schedule", json!({"dst": "ana", "message": "logo", "now": true}));
    let scheduled = chat.ask("bia", "scheduled", json!({}));
    assert_eq!(chat.tries("ana", "end_device", json!({"id": "2"})), Err(Refusal::NoSuchDevice));

    assert_eq!(end(&mut chat, &own, DeviceId::Session(2)), Ok(()));
    chat.time = chat.time.plus(Duration::from_secs(1));
    let late_renewal = log_in(&mut chat, 2, PHONE);
    assert_eq!([&own, &lost, &late_renewal].map(|session| works(&chat, session)), [true, false, false]);
    assert_eq!(listed(&mut chat, "id"), ["0000000000000001"]);
    assert_eq!(endpoints(&chat), ["mesa"]);
    chat.must("bia", "logout", json!({"session_id": 1}));
    assert_eq!(chat.ask("bia", "scheduled", json!({})), scheduled);
}

#[test]
fn whatever_ends_a_session_removes_its_row() {
    let ends: [fn(&mut MemoryChat); 8] = [
        |chat| _ = chat.must("bia", "logout", json!({"session_id": 1})),
        |chat| _ = chat.must("bia", "logout", json!({"all": true})),
        |chat| _ = chat.must("bia", "password", json!({"hash": "$argon2id$2"})),
        |chat| chat.invite("bia", false),
        |chat| _ = chat.must("eva", "end_sessions", json!({"user": "bia"})),
        |chat| _ = chat.must("eva", "deactivate", json!({"user": "bia"})),
        |chat| log(chat, Payload::SessionKey(vec![2])),
        |chat| chat.time = chat.time.plus(32 * DAY),
    ];
    for (number, end) in ends.into_iter().enumerate() {
        let mut chat = team();
        chat.invite("eva", true);
        let session = log_in(&mut chat, 1, PHONE);
        end(&mut chat);
        assert!(!works(&chat, &session), "case {number}");
        assert!(listed(&mut chat, "id").is_empty(), "case {number}");
    }
}

#[test]
fn a_device_in_use_is_logged_once_an_hour_and_stays_listed_under_its_first_label() {
    let mut chat = team();
    log_in(&mut chat, 1, PHONE);
    let before = chat.state.last_applied();
    for _ in 0..200 {
        chat.time = chat.time.plus(Duration::from_mins(1));
        let session = log_in(&mut chat, 1, SCRIPT);
        use_session(&mut chat, &session);
    }
    assert_eq!(chat.state.last_applied() - before, 3);
    assert_ne!(listed(&mut chat, "last_used"), listed(&mut chat, "first_seen"));
    for _ in 0..3 {
        log_in(&mut chat, 1, SCRIPT);
        chat.time = chat.time.plus(29 * DAY);
        assert_eq!(listed(&mut chat, "program"), ["safari"]);
    }
}

#[test]
fn a_device_is_listed_as_long_as_it_gets_pushes() {
    let mut chat = team();
    let session = log_in(&mut chat, 1, PHONE);
    chat.time = chat.time.plus(9 * DAY);
    use_session(&mut chat, &session);
    subscribe(&mut chat, "bia", 1, "bolso");
    chat.time = chat.time.plus(29 * DAY);
    assert_eq!(listed(&mut chat, "program"), ["safari"]);
}

#[test]
fn a_flood_of_logins_ends_no_session_and_hides_none() {
    let mut chat = team();
    let own = log_in(&mut chat, 0, PHONE);
    let flood: Vec<_> = (1..300).map(|id| log_in(&mut chat, id, SCRIPT)).collect();
    assert!(flood.iter().all(|session| works(&chat, session)));
    assert!(listed(&mut chat, "program").contains(&json!("safari")));
    let rows = listed(&mut chat, "id");
    assert_eq!(rows.len(), 101);

    // A second factor ends all sessions but one, which has no row of its own here.
    let mut spared = chat.clone();
    assert!(!rows.contains(&json!("0000000000000096")));
    spared.must("bia", "enable_second_factor", json!({"secret": "GEZDGNBV".repeat(4), "session_id": 0x96}));
    assert_eq!(listed(&mut spared, "id"), ["0000000000000096"]);

    for id in rows.iter().filter(|id| *id != "0000000000000000") {
        chat.must("bia", "end_device", json!({"id": id}));
    }
    assert!(!flood.iter().any(|session| works(&chat, session)));
    assert!(works(&chat, &own));
    assert_eq!(listed(&mut chat, "program"), ["safari"]);
}

#[test]
fn sessions_from_before_an_upgrade_work_until_the_unlisted_ones_are_ended() {
    let mut chat = MemoryChat::of_version(4, TIME);
    chat.invite("bia", false);
    chat.invite("caio", false);
    let [own, used, idle] = [1, 2, 3].map(|id| log_in(&mut chat, id, PHONE));
    subscribe(&mut chat, "bia", 1, "mesa");
    subscribe(&mut chat, "bia", 3, "bolso");
    log(&mut chat, Payload::RaiseClusterVersion(5));
    chat.invite("dora", false);
    assert_eq!(["bia", "dora"].map(|user| is_incomplete(&mut chat, user)), [true, false]);
    use_session(&mut chat, &used);
    let new = log_in(&mut chat, 4, PHONE);
    assert!(works(&chat, &idle));

    assert_eq!(end(&mut chat, &own, DeviceId::Older), Ok(()));
    let later = log_in(&mut chat, 5, PHONE);
    assert_eq!(end(&mut chat, &own, DeviceId::Older), Ok(()));
    assert!([own, used, new, later].iter().all(|session| works(&chat, session)));
    assert!(!works(&chat, &idle));
    assert_eq!(endpoints(&chat), ["mesa"]);
    assert_eq!(["bia", "caio"].map(|user| is_incomplete(&mut chat, user)), [false, true]);
    chat.time = chat.time.plus(32 * DAY);
    assert!(!is_incomplete(&mut chat, "caio"));
}

#[test]
fn a_restored_chat_says_that_it_may_lack_the_later_logins_of_its_original() {
    let mut chat = team();
    assert!(!is_incomplete(&mut chat, "bia"));
    let unknown = log_in(&mut chat.clone(), 1, PHONE);
    log(&mut chat, Payload::Fork(ForkStep::Begin { history: ClusterId(9), until: TIME }));
    assert!(works(&chat, &unknown) && is_incomplete(&mut chat, "bia"));
    chat.must("bia", "end_device", json!({"id": "older"}));
    assert!(!works(&chat, &unknown) && !is_incomplete(&mut chat, "bia"));
}

/// Bia uses her phone every six hours, for ten days.
fn team_with_uses() -> (MemoryChat, Index) {
    let mut chat = team();
    let mut session = log_in(&mut chat, 1, PHONE);
    let logged_in_at = chat.state.last_applied();
    for _ in 0..40 {
        chat.time = chat.time.plus(DAY / 4);
        use_session(&mut chat, &session);
        session = log_in(&mut chat, 1, PHONE);
    }
    (chat, logged_in_at)
}

#[test]
fn the_log_holds_only_the_last_use_and_no_use_or_browser_of_a_deleted_account() {
    let (mut chat, logged_in_at) = team_with_uses();
    let uses = &chat.tables.log[logged_in_at as usize..];
    assert!(uses.len() == 40 && uses.iter().all(|entry| entry.author == NameRef::NONE));
    assert!(uses.iter().all(|entry| matches!(entry.payload.operation(), Some(Operation::NoteDeviceUse(_)))));
    assert_eq!(uses.iter().filter(|entry| entry.holds(ErasableData::Text(entry.index))).count(), 1);
    assert_eq!(listed(&mut chat, "last_used"), [papo_protocol::clock::timestamp::format(chat.time)]);
    assert!(is_in_log(&chat, "safari") && is_in_log(&chat, "session"));

    let mut logged_out = chat.clone();
    logged_out.must("bia", "logout", json!({"session_id": 1}));
    chat.must("bia", "forget", json!({}));
    for chat in [chat, logged_out] {
        assert!(!is_in_log(&chat, "session") && !is_in_log(&chat, "safari"));
        assert!(!format!("{:?}", chat.tables.log).contains("Safari"));
    }
}

#[test]
fn a_replica_that_learns_the_log_after_its_erasures_has_the_same_state_and_list() {
    let (mut chat, _) = team_with_uses();
    log_in(&mut chat, 2, SCRIPT);
    chat.must("bia", "end_device", json!({"id": "2"}));
    let mut late = chat.clone();
    late.state = ChatState::new();
    chat.tables.log.iter().for_each(|entry| drop(late.state.apply(entry)));
    assert_eq!(late.state, chat.state);
    assert_eq!(late.ask("bia", "devices", json!({})), chat.ask("bia", "devices", json!({})));
}

#[test]
fn a_device_that_is_used_for_months_never_loses_its_row() {
    let mut chat = team();
    let mut session = log_in(&mut chat, 1, PHONE);
    for other in 2..14 {
        chat.time = chat.time.plus(29 * DAY);
        // Another login removes the rows that have expired.
        log_in(&mut chat, other, SCRIPT);
        assert!(works(&chat, &session) && listed(&mut chat, "program").contains(&json!("safari")));
        session = log_in(&mut chat, 1, DeviceLabel::default());
    }
}

#[test]
fn only_the_notes_of_the_release_before_are_written_during_an_upgrade() {
    let mut chat = team_of_version(5);
    let session = log_in(&mut chat, 1, PHONE);
    chat.time = chat.time.plus(DAY);
    use_session(&mut chat, &session);
    let notes = chat.tables.log.iter().rev().take(2).filter_map(|entry| entry.payload.operation());
    assert_eq!(Vec::from_iter(notes.map(Operation::wire_name)), ["device_note"; 2]);
    log(&mut chat, Payload::RaiseClusterVersion(6));
    chat.time = chat.time.plus(DAY);
    use_session(&mut chat, &session);
    assert_eq!(listed(&mut chat, "program"), ["safari"]);
    assert_eq!(listed(&mut chat, "last_used"), [papo_protocol::clock::timestamp::format(chat.time)]);
}
