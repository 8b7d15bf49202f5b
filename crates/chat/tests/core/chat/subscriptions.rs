//! What people want to be notified of, and where.

use std::time::Duration;

use papo_chat::{channels, credentials, preferences};
use papo_fuzz::samples::{name, operation};
use papo_protocol::log::{NameKind, Payload};
use papo_protocol::operation::OperationHandler;
use papo_protocol::{ConversationId, NotifyLevel, Operation, Refusal, Subscription};

use super::*;

/// The request of a browser that has this session.
fn request(chat: &MemoryChat, user: &str, session: u64, endpoint: &str) -> Operation {
    let Operation::Subscribe(mut subscribe) = operation("subscribe", "", "", "") else {
        unreachable!("it is one")
    };
    (subscribe.0.endpoint, subscribe.0.id) = (endpoint.into(), Subscription::id_of(endpoint));
    let session =
        credentials::sign_session(&chat.state, &name(user), chat.time, session).expect("an account");
    subscribe.use_session(&credentials::verify_session(&chat.state, &session, chat.time).expect("it is new"));
    subscribe.into()
}

pub(super) fn subscribe(chat: &mut MemoryChat, user: &str, session: u64, endpoint: &str) {
    chat.write(user, true, request(chat, user, session, endpoint)).expect("it is stored");
}

pub(super) fn endpoints(chat: &MemoryChat) -> Vec<String> {
    let all =
        chat.state.credentials.subscribers().flat_map(|user| chat.state.credentials.subscriptions(user));
    all.map(|subscription| subscription.endpoint).collect()
}

#[test]
fn a_subscription_is_erased_with_its_session() {
    type End = fn(&mut MemoryChat);
    let ends: [(End, &[&str]); 8] = [
        (|chat| _ = chat.must("bia", "logout", json!({"session_id": 1})), &["mesa", "caio"]),
        (
            |chat| _ = chat.must("bia", "unsubscribe", json!({"id": Subscription::id_of("bolso")})),
            &["mesa", "caio"],
        ),
        (|chat| _ = chat.must("bia", "logout", json!({"all": true})), &["caio"]),
        (|chat| _ = chat.must("bia", "password", json!({"hash": "$argon2id$2"})), &["caio"]),
        (|chat| chat.invite("bia", false), &["caio"]),
        (|chat| _ = chat.must("eva", "remove", json!({"user": "bia"})), &["caio"]),
        (|chat| _ = chat.must("bia", "forget", json!({})), &["caio"]),
        (|chat| _ = chat.append(None, false, None, Payload::SessionKey(vec![2])), &[]),
    ];
    for (number, (end, left)) in ends.into_iter().enumerate() {
        let mut chat = team();
        chat.invite("eva", true);
        for (user, session, endpoint) in [("bia", 1, "bolso"), ("bia", 2, "mesa"), ("caio", 1, "caio")] {
            subscribe(&mut chat, user, session, endpoint);
        }
        end(&mut chat);
        assert_eq!(endpoints(&chat), left, "case {number}");
        assert!(!is_stored(&chat, "bolso"), "case {number}");
    }
}

#[test]
fn a_subscription_that_arrives_after_its_logout_is_refused() {
    let mut chat = team();
    let late = request(&chat, "bia", 1, "bolso");
    chat.must("bia", "logout", json!({"session_id": 1}));
    assert_eq!(chat.write("bia", true, late), Err(Refusal::NotAuthenticated));
    assert!(!is_stored(&chat, "bolso"));
}

#[test]
fn an_endpoint_has_one_owner_and_an_account_twenty_endpoints() {
    let mut chat = team();
    let is_subscribed = |chat: &mut MemoryChat, user| {
        chat.ask(user, "push", json!({"endpoint": "mesa"})).expect("a user")["subscribed"] == true
    };
    subscribe(&mut chat, "bia", 1, "mesa");
    subscribe(&mut chat, "caio", 1, "mesa");
    chat.must("bia", "unsubscribe", json!({"id": Subscription::id_of("mesa")}));
    assert_eq!(["bia", "caio"].map(|user| is_subscribed(&mut chat, user)), [false, true]);
    chat.time = chat.time.plus(Duration::from_hours(7 * 24));
    assert!(!is_subscribed(&mut chat, "caio"), "the browser is asked to renew it");

    let later: Vec<_> = (0..20).map(|number| format!("aparelho {number}")).collect();
    later.iter().for_each(|endpoint| subscribe(&mut chat, "caio", 1, endpoint));
    assert_eq!(endpoints(&chat), later);
    assert!(!is_stored(&chat, "mesa"));

    chat.time = chat.time.plus(Duration::from_hours(30 * 24));
    subscribe(&mut chat, "bia", 1, "novo");
    assert!(endpoints(&chat) == ["novo"] && !is_stored(&chat, "aparelho"), "expired ones are erased");
}

#[test]
fn levels_have_defaults_and_a_pause_ends_by_itself() {
    let mut chat = team();
    let bia = chat.user("bia").expect("she is there");
    let geral = channels::id_of(&chat.state, NameKind::Channel, &name("geral")).expect("it is there");
    let places =
        [ConversationId::Channel(geral), ConversationId::User(chat.user("ana").expect("she is there"))];
    let levels = |chat: &MemoryChat| places.map(|of| preferences::notify_level(&chat.state, bia, of));
    assert_eq!(levels(&chat), [NotifyLevel::Mentions, NotifyLevel::All]);
    chat.must("bia", "notify", json!({"channel": "geral", "level": "all"}));
    chat.must("bia", "notify", json!({"with": "ana", "level": "none"}));
    assert_eq!(levels(&chat), [NotifyLevel::All, NotifyLevel::None]);
    assert_eq!(
        chat.tries("caio", "notify", json!({"channel": "cofre", "level": "all"})),
        Err(Refusal::NoSuchChannel)
    );

    chat.must("bia", "notify", json!({"channel": "geral", "level": "default"}));
    chat.must("bia", "pause", json!({"seconds": 60}));
    let conversations = json!([{"with": "ana", "level": "none"}]);
    let paused = json!({
        "conversations": conversations, "default_level": "mentions", "paused": true,
        "paused_until": "2025-11-03T21:15:07.123456Z",
    });
    assert_eq!(chat.ask("bia", "preferences", json!({})), Ok(paused));
    chat.time = chat.time.plus(Duration::from_secs(60));
    assert_eq!(
        chat.ask("bia", "preferences", json!({})),
        Ok(json!({"conversations": conversations, "default_level": "mentions", "paused": false}))
    );
    for (keys, is_paused) in [(json!({}), true), (json!({"seconds": 0}), false)] {
        chat.must("bia", "pause", keys);
        assert_eq!(chat.state.preferences.is_paused(bia, chat.time), is_paused);
    }
}
