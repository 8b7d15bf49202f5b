//! Who sees and finds a title, a department and a telephone number, and what erases them.

use papo_chat::logins;
use papo_fuzz::samples::name;
use papo_protocol::operation::{SingleSignOn, SsoClaims};
use papo_protocol::{ProfileField, Refusal};

use super::*;

/// Ana administers the chat, and Caio is a guest in `geral`.
fn team_with_profile() -> MemoryChat {
    let mut chat = team();
    chat.invite("ana", true);
    chat.must("ana", "guest", json!({"user": "caio"}));
    for (field, value) in
        [("title", "Engenheira de Plantão"), ("department", "Redes"), ("phone", "+55 (11) 5555-0100")]
    {
        chat.must("bia", "profile_field", json!({"field": field, "value": value}));
    }
    chat
}

fn profile(chat: &mut MemoryChat, reader: &str, user: &str) -> Value {
    chat.ask(reader, "people", json!({"only": user})).unwrap()["people"][0]["profile"].take()
}

fn found(chat: &mut MemoryChat, reader: &str, query: &str) -> Vec<String> {
    let page = chat
        .ask(reader, "find_people", json!({"query": query, "by_profile": true, "channel": null}))
        .unwrap();
    list(&page["people"]).iter().map(|person| person["user"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn colleagues_find_a_person_by_any_field_and_guests_by_none() {
    let chat = &mut team_with_profile();
    chat.must("eva", "profile", json!({"display_name": "Eva Redes", "display_key": "eva redes"}));
    for query in ["plantao", "engen redes", "bia redes", "5555-0100", "1155550100"] {
        assert_eq!(found(chat, "dora", query), ["bia"], "{query}");
        assert_eq!(found(chat, "caio", query), [""; 0], "{query}");
    }
    assert_eq!(found(chat, "dora", "redes"), ["eva", "bia"], "names come first");
    assert_eq!(chat.ask("dora", "find_people", json!({"query": "plantao"})).unwrap()["total"], 0);
    assert_eq!(profile(chat, "dora", "bia")["department"], "Redes");
    assert_eq!(profile(chat, "caio", "bia"), Value::Null);

    chat.must("caio", "profile_field", json!({"field": "title", "value": "Auditor"}));
    assert_eq!(profile(chat, "caio", "caio"), json!({"title": "Auditor"}));
    chat.must("ana", "deactivate", json!({"user": "bia"}));
    assert_eq!(["dora", "ana"].map(|reader| profile(chat, reader, "bia").is_object()), [false, true]);
}

#[test]
fn only_administrators_edit_others_and_what_is_replaced_or_deleted_is_erased() {
    let chat = &mut team_with_profile();
    let change = json!({"user": "bia", "field": "title", "value": "Gerente"});
    assert_eq!(chat.tries("dora", "profile_field", change.clone()), Err(Refusal::Denied));
    chat.must("ana", "profile_field", change);
    assert!(!is_stored(chat, "Engenheira") && is_stored(chat, "5555-0100"));
    assert_eq!(found(chat, "dora", "engenheira"), [""; 0]);
    chat.must("bia", "forget", json!({}));
    assert!(["Gerente", "Redes", "5555-0100"].iter().all(|text| !is_stored(chat, text)));
    chat.must("bia", "login", json!({"hash": "$argon2id$"}));
    assert_eq!(profile(chat, "dora", "bia"), Value::Null);
}

#[test]
fn a_provider_replaces_a_field_only_when_its_own_value_changes() {
    let chat = &mut team();
    let identity = SingleSignOn::identity_of("https://sso.example", "7");
    chat.must("bia", "sso_login", json!({"identity": identity, "session_seconds": 60}));
    let log_in_as = |chat: &mut MemoryChat, title: Option<&str>| {
        let mut claims = SsoClaims::new(identity.clone());
        claims.0.profile.extend(title.map(|title| (ProfileField::Title, title.to_owned())));
        while let Some(write) = logins::sign_on_step(&chat.state, &claims.0, &name("bia"), true).write {
            chat.write("bia", true, write).unwrap();
        }
        profile(chat, "ana", "bia")["title"].take()
    };
    assert_eq!(log_in_as(chat, Some("SRE")), "SRE");
    chat.must("bia", "profile_field", json!({"field": "title"}));
    assert_eq!(log_in_as(chat, Some("SRE")), Value::Null);
    assert_eq!(log_in_as(chat, Some("Gerente")), "Gerente");
    assert_eq!(log_in_as(chat, None), "Gerente");
}
