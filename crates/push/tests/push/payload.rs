use papo_chat::{Notification, Route};
use papo_push::{MAX_PAYLOAD, payload};
use serde_json::Value;

const PAGE: &str = "https://chat.example.com/";

fn notification(text: &str) -> Notification {
    Notification {
        user: 2,
        receiver: "bia".to_owned(),
        subscriptions: Vec::new(),
        route: Route::Private("Zé d'Ávila/#1".to_owned()),
        thread: Some(12),
        index: 57,
        title: "Zé".to_owned(),
        text: text.into(),
    }
}

fn shown(notification: &Notification) -> Value {
    let json = payload(notification, PAGE, "pt-BR").expect("it fits");
    assert!(json.len() <= MAX_PAYLOAD);
    serde_json::from_str::<Value>(&json).expect("JSON")["notification"].take()
}

#[test]
fn the_route_is_encoded_as_the_page_does_it() {
    let shown = shown(&notification("oi"));
    let route = "#/p/Z%C3%A9%20d'%C3%81vila%2F%231/t/12";
    assert_eq!([&shown["tag"], &shown["data"]["route"]], [route; 2]);
    assert_eq!(shown["navigate"], format!("{PAGE}{route}"));
}

#[test]
fn the_body_is_the_text_without_its_formatting() {
    for (text, body) in [
        ("**a** _b_ `*c*` [d](https://example.com) :+1:", "a b *c* d 👍"),
        ("main.rs:100:5 <b>\"x\"</b>", "main.rs:100:5 <b>\"x\"</b>"),
        ("a\n\n↪ https://example.com/#/m/1-2", "a\n↪ Encaminhada"),
        ("> a\n\nb\nc\n```\nd\n```\ne", "a\nb\nc\nd\ne"),
        ("- a\n- b\n\n3. c\n\n4. d", "•\u{a0}a\n•\u{a0}b\n3.\u{a0}c\n4.\u{a0}d"),
    ] {
        assert_eq!(shown(&notification(text))["body"], body);
    }
}

#[test]
fn a_push_speaks_the_language_of_its_device() {
    let mut test = notification("");
    test.route = Route::Test;
    for (language, tag, words) in
        [("de", "de", "ein Test"), ("pt-BR", "pt-BR", "um teste"), ("ja", "en", "a test")]
    {
        let push: Value = serde_json::from_str(&payload(&test, PAGE, language).unwrap()).unwrap();
        assert_eq!(push["notification"]["lang"], tag);
        assert!(push["notification"]["body"].as_str().unwrap().contains(words), "{push}");
    }
}

#[test]
fn the_longest_names_and_texts_fit_and_are_cut_between_letters() {
    let name = "𠜎".repeat(64);
    for letter in ["a", "👩‍👩‍👧‍👦", "\"", "\u{1}"] {
        let long = Notification {
            receiver: name.clone(),
            route: Route::Channel(name.clone()),
            title: name.repeat(20),
            ..notification(&letter.repeat(8192 / letter.len()))
        };
        let shown = shown(&long);
        let body = shown["body"].as_str().and_then(|body| body.strip_suffix('…')).expect("it is shortened");
        assert!(!body.is_empty() && body.replace(letter, "").is_empty(), "{body}");
    }
    assert_eq!(payload(&notification("oi"), &"p".repeat(MAX_PAYLOAD), "en"), None);
}

#[test]
fn a_push_after_the_session_names_neither_author_nor_conversation() {
    let shown = shown(&Notification { route: Route::SignIn, ..notification("segredo") });
    assert_eq!(
        [&shown["title"], &shown["body"], &shown["tag"]],
        ["Papo", "Entre para ler uma nova mensagem.", "#/"]
    );
    assert!(!["Zé", "segredo", "/t/12"].iter().any(|part| shown.to_string().contains(part)), "{shown}");
}
