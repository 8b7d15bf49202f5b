//! Whom a message calls, and what its author is told.

use papo_access::{Moment, Received};
use papo_chat::replica::Answer as Verdict;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::log::{RequestId, Salt};
use papo_protocol::operation::EditMessage;
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, Outcome};
use serde_json::{Value, json};

/// All but Ana Maria and Tom Cruz are in `geral`. Eva is shown as Evelina Reis.
fn chat() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    let members = ["Ana", "Tom Baker", "Rui Lima", "Rui Souza", "eva"];
    for user in members.into_iter().chain(["Ana Maria", "Tom Cruz"]) {
        chat.must(user, "login", json!({}));
    }
    chat.must("Ana", "channel", json!({"channel": "geral"}));
    for user in members {
        chat.must(user, "join", json!({"channel": "geral"}));
    }
    chat.must("eva", "profile", json!({"display_name": "Evelina Reis", "display_key": "evelina reis"}));
    chat
}

/// Returns whom Ana's message calls (`*` for all), and what she is warned of.
fn send(chat: &MemoryChat, mut keys: Value, text: &str, online: &[&str]) -> Value {
    keys["message"] = text.into();
    let service = if keys["dst"].is_null() { "publish" } else { "message" };
    let mut operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    check::operation(&mut operation, Origin::Here).expect("it is valid");
    let mut request =
        Received::from(Request { author: Some(name("Ana")), ..Request::new(Body::Write(operation)) });
    let is_online = |user| online.contains(&&*chat.state.accounts.account_name(user).display);
    let write = request.write_request(&chat.state, &RequestId::Client("1".into()), Salt([1; 16]), &is_online);
    let fields = json!(write.expect("a write").payload.operation().expect("a message").fields());
    let written = Verdict::Written { outcome: Outcome::Done, index: 1 };
    let told = request.told(&chat.state, &Moment { now: TIME, random: 0, checked: None }, written);
    let Ok(Answer::Done(_, done)) = told else { panic!("{told:?}") };
    let called = if fields["mentions_all"] == true { json!("*") } else { fields["mentions"].clone() };
    json!([called, done.uncalled])
}

#[test]
fn a_mention_calls_exactly_the_people_meant_or_its_author_is_told() {
    let chat = chat();
    for (text, expected) in [
        ("@Tom, can you look?", json!([["Tom Baker"], []])),
        ("@evelina e @Evelina Reis e @eva", json!([["eva"], []])),
        ("@Rui Lima sim", json!([["Rui Lima"], []])),
        ("@Rui sim", json!([null, [{"text": "@Rui", "ambiguous": true}]])),
        ("@Ana Maria oi", json!([["Ana Maria"], [{"text": "@Ana Maria", "user": "Ana Maria"}]])),
        ("@To @zeca's @zeca", json!([null, [{"text": "@To"}, {"text": "@zeca"}]])),
        ("at @10:30, ana@example.org, `@all`, Tom", json!([null, []])),
        ("@all", json!(["*", []])),
        ("@Everyone e @Tom", json!(["*", []])),
        ("@todos!", json!(["*", []])),
        ("@here now", json!([["Rui Lima"], []])),
    ] {
        assert_eq!(
            send(&chat, json!({"channel": "geral"}), text, &["Ana", "Rui Lima", "Tom Cruz"]),
            expected,
            "{text}"
        );
    }
}

#[test]
fn a_crowd_is_nobody_in_a_thread_in_a_private_conversation_and_when_nobody_is_online() {
    let chat = chat();
    for (keys, text) in [
        (json!({"channel": "geral", "reply_to": 1}), "@all"),
        (json!({"dst": "eva"}), "@channel"),
        (json!({"channel": "geral"}), "@here"),
    ] {
        assert_eq!(send(&chat, keys, text, &["Ana"]), json!([null, [{"text": text}]]));
    }
}

#[test]
fn a_display_name_takes_no_mentions_from_an_account() {
    let mut chat = chat();
    chat.must("Rui Lima", "profile", json!({"display_name": "Eva", "display_key": "eva"}));
    chat.must("all", "login", json!({}));
    chat.must("all", "join", json!({"channel": "geral"}));
    assert_eq!(send(&chat, json!({"channel": "geral"}), "@Eva @all", &[]), json!([["eva", "all"], []]));
}

#[test]
fn more_than_fifty_people_online_are_all() {
    let mut chat = chat();
    let crowd: Vec<_> = (0..51).map(|number| format!("p{number}")).collect();
    for user in &crowd {
        chat.must(user, "login", json!({}));
        chat.must(user, "join", json!({"channel": "geral"}));
    }
    let online: Vec<_> = crowd.iter().map(String::as_str).collect();
    assert_eq!(send(&chat, json!({"channel": "geral"}), "@here", &online[1..]), json!([online[1..], []]));
    assert_eq!(send(&chat, json!({"channel": "geral"}), "@here", &online), json!(["*", []]));
}

#[test]
fn an_edited_here_goes_on_calling_those_who_went_offline() {
    let mut chat = chat();
    let target =
        chat.must("Ana", "publish", json!({"channel": "geral", "message": "@here", "mentions": ["eva"]}));
    for (text, called) in [("@here!", json!(["eva"])), ("@Tom", json!(["Tom Baker"])), ("nobody", json!([]))]
    {
        let edit = Body::Write(EditMessage::new(target, text.into()).into());
        let mut request = Received::from(Request { author: Some(name("Ana")), ..Request::new(edit) });
        request.authorize(&chat.state, chat.tables.log.last()).expect("it is hers");
        let write =
            request.write_request(&chat.state, &RequestId::Client("1".into()), Salt([1; 16]), &|user| {
                Some(user) != chat.user("eva")
            });
        assert_eq!(
            json!(write.expect("a write").payload.operation().expect("an edit").fields())["mentions"],
            called
        );
    }
}
