//! A session proves its user's name to every servidor of the cluster, and to no other cluster, until it ends.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Payload};
use papo_protocol::{Outcome, Refusal, SESSION_LIFETIME};

use super::script::run;
use super::support::{Chat, HOUR, bootstrap, erased, imported, login, logout, name, password, register};
use crate::ChatState;
use crate::credentials::{owner, owns, sign_session, verify_session};

const DAY: Duration = Duration::from_secs(24 * 3600);

fn chat_with(session_key: &[u8]) -> Chat {
    let mut chat = Chat::founded_with(session_key);
    chat.apply("Ana", None, register("$a"));
    chat.apply("bob", None, login());
    chat
}

/// A session of that user that begins now, with this id.
fn begin(chat: &Chat, user: &str, id: u64) -> String {
    sign_session(&chat.state, &name(user), chat.time, id).expect("there is an account")
}

/// The user whose name the session proves.
fn who(state: &ChatState, session: &str, now: WallTime) -> Option<String> {
    verify_session(state, session, now).map(|session| owner(state, &session).display)
}

#[test]
fn a_cluster_is_founded_once() {
    let mut chat = chat_with(b"key");
    let session = begin(&chat, "Ana", 1);
    chat.apply("", None, bootstrap(b"another key"));
    assert_eq!(who(&chat.state, &session, chat.time).as_deref(), Some("Ana"));
}

#[test]
fn a_session_is_its_users_only_however_the_name_is_spelled() {
    let chat = chat_with(b"key");
    let session = verify_session(&chat.state, &begin(&chat, "ANA", 1), chat.time).expect("it is valid");
    let owns = |user| owns(&chat.state, &name(user), &session);
    assert_eq!([owns("Ana"), owns("ana"), owns("bob"), owns("eva")], [true, true, false, false]);
    assert_eq!(sign_session(&chat.state, &name("eva"), chat.time, 1), None);
}

#[test]
fn sessions_of_another_cluster_are_invalid() {
    let (ours, theirs) = (chat_with(b"key"), chat_with(b"yek"));
    let session = begin(&ours, "Ana", 1);
    assert_eq!(
        who(&chat_with(b"key").state, &session, ours.time).as_deref(),
        Some("Ana"),
        "every replica does"
    );
    assert_eq!(who(&theirs.state, &session, theirs.time), None);
}

#[test]
fn a_session_with_anything_changed_is_none() {
    let chat = chat_with(b"key");
    let session = begin(&chat, "Ana", 0xabc);
    let is_valid = |session: &str| verify_session(&chat.state, session, chat.time).is_some();
    for at in 0..session.len() {
        for replacement in ["0", "1", "F", ".", "é", ""] {
            let mut forged = session.clone();
            forged.replace_range(at..=at, replacement);
            assert_eq!(is_valid(&forged), forged == session, "{forged}");
        }
    }
    for forged in
        ["", "v1", "v1.2.", &session.to_uppercase(), &format!("{session} "), &format!("{session}00")]
    {
        assert!(!is_valid(forged), "{forged}");
    }
}

#[test]
fn there_are_no_sessions_before_the_cluster_is_founded() {
    let mut chat = Chat::new();
    chat.apply("", None, Payload::Noop);
    chat.apply("ana", None, login());
    assert_eq!(sign_session(&chat.state, &name("ana"), chat.time, 1), None);
    assert_eq!(verify_session(&chat.state, "v1.2.", chat.time), None);
}

#[test]
fn the_key_does_not_show_in_what_is_logged() {
    let Chat { state, .. } = chat_with(&[0xAB; 32]);
    assert!(!format!("{state:?}{:?}", state.accounts.session_key()).contains("171"));
}

#[test]
fn a_session_ends_by_itself_unless_it_is_all_that_proves_the_name() {
    let chat = chat_with(b"key");
    let after = |user, wait| who(&chat.state, &begin(&chat, user, 1), chat.time.plus(wait)).is_some();
    assert!(after("Ana", SESSION_LIFETIME - DAY));
    assert!(!after("Ana", SESSION_LIFETIME));
    assert!(after("bob", 1000 * SESSION_LIFETIME));
}

#[test]
fn logout_ends_only_one_session() {
    let mut chat = chat_with(b"key");
    let [phone, laptop] = [1, 2].map(|id| begin(&chat, "Ana", id));
    chat.apply("Ana", None, logout(false, 1));
    assert_eq!(who(&chat.state, &phone, chat.time), None);
    assert!(who(&chat.state, &laptop, chat.time).is_some());
}

#[test]
fn a_session_that_was_ended_does_not_come_back_where_it_had_been_prolonged() {
    let mut chat = chat_with(b"key");
    chat.wait(12 * HOUR);
    let prolonged = begin(&chat, "Ana", 1);
    chat.apply("Ana", None, logout(false, 1));
    for _ in 0..SESSION_LIFETIME.as_secs() / 3600 {
        chat.wait(HOUR);
        // This forgets sessions that have expired by themselves.
        chat.apply("Ana", None, logout(false, 2));
        assert_eq!(who(&chat.state, &prolonged, chat.time), None);
    }
}

#[test]
fn logout_all_and_password_change_end_other_sessions() {
    for end in [logout(true, 0), password("$b")] {
        let mut chat = chat_with(b"key");
        let [stolen, of_bob] = ["Ana", "bob"].map(|user| begin(&chat, user, 1));
        chat.apply("Ana", None, end);
        assert_eq!(who(&chat.state, &stolen, chat.time), None);
        assert!(who(&chat.state, &of_bob, chat.time).is_some());
        assert!(who(&chat.state, &begin(&chat, "Ana", 1), chat.time).is_some());
    }
}

#[test]
fn a_name_without_a_password_cannot_lose_its_only_proof() {
    run("
        ana/1   login       -> done
        ana/2   logout all  -> no password
        ana/3   logout 5    -> no password
        ana/4   password $a -> done
        ana/5   logout all  -> done
    ");
}

#[test]
fn a_name_with_a_password_is_taken_and_an_import_changes_none() {
    let chat = run("
        ana/1   login $a                -> done
        ana/2   login $b                -> user exists
        ana/3   login                   -> user exists
        ana/4   imported password $b    -> user exists
        bob/1   password $b             -> no such user
        eva/1   imported login          -> done
        eva/2   imported password $c    -> done
        eva/3   login $d                -> user exists
    ");
    let hash =
        |user| crate::accounts::password(&chat.state, &name(user)).map(|password| password.hash.to_string());
    assert_eq!([hash("ana"), hash("eva")], ["$a", "$c"].map(|hash| Some(hash.to_owned())));
}

#[test]
fn imported_user_has_no_session_before_login() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, imported(login()));
    assert_eq!(sign_session(&chat.state, &name("ana"), chat.time, 1), None);
    chat.apply("ana", None, login());
    let session = begin(&chat, "ana", 1);
    let again = chat.apply("ana", None, imported(login()));
    assert_eq!(again.outcome, Outcome::Refused(Refusal::UserExists));
    assert!(who(&chat.state, &session, chat.time).is_some());
}

/// The hash of a password must not outlive the password.
#[test]
fn what_a_password_was_checked_against_is_erased_with_the_next_one() {
    let mut chat = chat_with(b"key");
    assert_eq!(erased(&chat.apply("bob", None, password("$b"))), []);
    assert_eq!(erased(&chat.apply("Ana", None, password("$c"))), [ErasableData::Text(2)]);
    assert_eq!(erased(&chat.apply("Ana", None, password("$d"))), [ErasableData::Text(5)]);
}
