//! Hashes differ for different input, and never change between releases, because replicas of two releases
//! compare them.

use papo_protocol::log::{Bootstrap, ClusterId, Name, Payload, RequestId};
use papo_protocol::operation::Field;
use papo_protocol::{Operation, Outcome, PasswordHash, Refusal, RequestKey};
use papo_replica::HistoryDigest;
use proptest::prelude::*;

use super::support::{Chat, any_payload, broker_id, client_id, imported, login, message, name, publish};
use crate::credentials::sign_session;
use crate::{ContentHash, outcome};

/// The expected values were computed by another implementation (Python's `blake3`).
#[test]
fn hashes_are_the_same_in_every_release() {
    let client = RequestKey::of("ana", &RequestId::Client("1".to_owned()));
    let broker = RequestKey::of("ana", &RequestId::Broker { incarnation: 7, counter: 1 });
    let operator = RequestKey::of("", &RequestId::Operator("1".to_owned()));
    assert_eq!(client.to_string(), "a256d026942ef452e7b13b5efd5f99b0");
    assert_eq!(broker.to_string(), "34455a98e4276c3165b51e92aae44876");
    assert_eq!(operator.to_string(), "945eb664421ac309ff753033ea54de58");

    let mut chat = Chat::new();
    let session_key = b"a key of the cluster".to_vec();
    let voters = Vec::new();
    chat.apply(
        "",
        None,
        Payload::Bootstrap(Bootstrap { cluster: ClusterId(7), voters, session_key, cluster_version: 1 }),
    );
    chat.apply("Ana", client_id("1"), login());
    chat.apply("ana", client_id("2"), login());
    chat.apply("bob", broker_id(7, 1), imported(message("ana", "oi")));
    assert_eq!(
        sign_session(&chat.state, &name("Ana"), chat.time, 7).as_deref(),
        Some(concat!(
            "v1.2.2.9223372036854775807.7.",
            "a3fbd9d714a51386aec1f271c971843670fdab323844ac66866da91031eae707"
        ))
    );
    assert_eq!(chat.state.digest().to_string(), "c126c98f0bd5adff00d1d999b57a0e7f");
}

#[test]
fn the_key_of_a_user_is_that_of_a_colon_and_the_id() {
    for (user, author) in [(0, ":0"), (10, ":10"), (u64::MAX, ":18446744073709551615")] {
        let id = RequestId::Client("1".repeat(200));
        assert_eq!(RequestKey::of_user(user, &id), RequestKey::of(author, &id));
    }
}

#[test]
fn author_and_id_do_not_run_into_each_other() {
    let key = |author: &str, id: &str| RequestKey::of(author, &RequestId::Client(id.to_owned()));
    assert_ne!(key("an", "a1"), key("ana", "1"));
    assert_ne!(key("", "ana1"), key("ana1", ""));
}

#[test]
fn no_client_can_spell_an_id_of_a_broker_or_an_operator() {
    let key = |id| RequestKey::of("", &id);
    let mut spelled = 0x3131_u64.to_le_bytes().to_vec();
    spelled.extend(2_u64.to_le_bytes());
    let spelled = String::from_utf8(spelled).expect("small numbers are text too");
    let broker = RequestId::Broker { incarnation: 0x3131, counter: 2 };
    assert_ne!(key(RequestId::Client(spelled)), key(broker));
    assert_ne!(key(RequestId::Client("1".to_owned())), key(RequestId::Operator("1".to_owned())));
}

/// A replica that decided a request differently has diverged from the others, even if the log is the same. So
/// has a replica that carried out a request which the others recognised as a retry.
#[test]
fn each_outcome_changes_the_digest() {
    let chat = Chat::founded();
    let mut verdicts = vec![(Outcome::Done, false), (Outcome::Done, true)];
    for refusal in Refusal::ALL {
        verdicts.extend([(Outcome::Refused(*refusal), false), (Outcome::Refused(*refusal), true)]);
    }
    let digest = |(outcome, is_retry)| {
        papo_protocol::digest::extend(HistoryDigest::default(), &chat.log[0], outcome, is_retry)
    };
    let mut digests: Vec<_> = verdicts.iter().copied().map(digest).collect();
    digests.sort_unstable();
    digests.dedup();
    assert_eq!(digests.len(), verdicts.len());
}

/// The key decides whether a name is free.
#[test]
fn a_name_under_another_key_gives_another_digest() {
    let digest = |key: &str| {
        let ana = Name { display: "ana".to_owned(), key: key.to_owned() };
        let mut chat = Chat::founded();
        chat.apply_by(Some(&ana), None, login());
        chat.state.digest()
    };
    assert_ne!(digest("ana"), digest("another folding"));
}

#[test]
fn every_outcome_is_read_back_from_its_code() {
    let refusals = Refusal::ALL.iter().copied().map(Outcome::Refused);
    for outcome in refusals.chain([Outcome::Done]) {
        assert_eq!(outcome::from_code(papo_protocol::outcome::code(outcome)), Some(outcome));
    }
}

proptest! {
    #[test]
    fn content_hashes_are_equal_exactly_for_equal_content(one in any_payload(), other in any_payload()) {
        // Here, names differ only in case, and texts differ in more. Each attempt with the same password has
        // another hash.
        let content = |payload: &Payload| {
            let mut payload = payload.clone();
            for field in payload.operation_mut().map(Operation::fields_mut).unwrap_or_default() {
                if let Field::Hash(Some(hash)) = field {
                    *hash = PasswordHash::new("");
                }
            }
            serde_json::to_string(&payload).expect("it is plain data").to_lowercase()
        };
        prop_assert_eq!(ContentHash::of(&one) == ContentHash::of(&other), content(&one) == content(&other));
    }
}

#[test]
fn a_login_is_never_the_retry_of_an_erased_message() {
    let is_retry = |operation: Operation| ContentHash::UNKNOWN.may_match(ContentHash::of(&operation.into()));
    assert!(is_retry(publish("geral", "oi")));
    assert!(!is_retry(login()));
}
