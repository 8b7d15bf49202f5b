use std::sync::LazyLock;

use papo_chat::{ChatState, credentials};
use papo_fuzz::{corrupted, corruptions};
use papo_protocol::log::{Entry, Payload};
use papo_protocol::query::Users;
use papo_protocol::wire::names;
use papo_protocol::wire::request::{Body, Request};
use proptest::prelude::*;

use super::{applied, converted, frozen};
use crate::sessions;

static LOG: LazyLock<Vec<Entry>> = LazyLock::new(|| converted("servidor-2"));

fn token(user: &str) -> String {
    super::json(&frozen("tokens.json"))[user].as_str().unwrap().to_owned()
}

/// Returns whom a token proves, in a request that names `user`.
fn proven(chat: &ChatState, user: &str, token: &str) -> Option<String> {
    let (author, session) = (names::refer(user).ok(), Some(token.to_owned()));
    let mut request = Request { author, session, ..Request::new(Body::read(Users {})) };
    sessions::exchange(chat, &mut request);
    Some(
        credentials::owner(chat, &credentials::verify_session(chat, &request.session?, chat.time())?).display,
    )
}

#[test]
fn a_token_proves_its_owner_alone_until_all_sessions_are_ended() {
    let mut chat = applied(&LOG);
    for user in ["bruno", "Işık", "carla"] {
        assert_eq!(proven(&chat, user, &token(user)).as_deref(), Some(user));
        assert_eq!(proven(&chat, "Zé", &token(user)), None);
    }
    assert_eq!(proven(&chat, "", &token("bruno")).as_deref(), Some("bruno"));
    chat.apply(&Entry { index: 32, payload: Payload::SessionKey(vec![1; 32]), ..LOG[1].clone() });
    assert_eq!(proven(&chat, "bruno", &token("bruno")), None);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn a_token_with_another_signature_proves_nothing(corruptions in corruptions()) {
        let genuine = token("bruno");
        let changed = corrupted(genuine.as_bytes(), token("carla").as_bytes(), &corruptions);
        let changed = String::from_utf8_lossy(&changed);
        let has_signature = changed.to_lowercase().ends_with(genuine.rsplit('.').next().unwrap());
        prop_assert!(proven(&applied(&LOG), "bruno", &changed).is_none() || has_signature);
    }
}
