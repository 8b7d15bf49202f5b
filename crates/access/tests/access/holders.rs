//! People, bots, hooks and handles share one table of names.

use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::Refusal;
use serde_json::json;

use crate::permissions::{fill, rows, team};
use crate::servidor::{CLIENT, OPEN, OPERATOR, PASSWORD, ask, send};

/// Eva has given her private channel the handle `carla`.
fn hide_handle(chat: &mut MemoryChat) {
    chat.must("eva", "channel", json!({"channel": "oculto", "private": true}));
    chat.must("eva", "handle", json!({"channel": "oculto", "handle": "carla"}));
}

#[test]
fn no_kind_takes_the_name_of_another() {
    let (mut chat, _) = team();
    hide_handle(&mut chat);
    ask(&mut chat, "ana", "invitation", json!({"for": "convidada"})).unwrap();
    let mut taken = Vec::new();
    for held in ["mara", "robo", "alertas", "carla", "convidada"] {
        let keys = json!({"channel": "geral", "name": held, "handle": held});
        for service in ["bot", "hook", "handle"] {
            if ask(&mut chat.clone(), "ana", service, keys.clone()).is_ok() {
                taken.push((service, held));
            }
        }
        let keys = json!({"user": held, "issuer": "https://sso.example", "subject": "7"});
        for service in ["login", "sso_login"] {
            let access = if service == "login" { OPEN } else { OPERATOR };
            if send(&mut chat.clone(), access, service, keys.clone()).is_ok() {
                taken.push((service, held));
            }
        }
    }
    // Hooks share names, and an invited person may come in by another way.
    assert_eq!(taken, [("hook", "alertas"), ("login", "convidada"), ("sso_login", "convidada")]);
}

#[test]
fn no_request_takes_a_handle_for_an_account() {
    let (mut chat, mut values) = team();
    hide_handle(&mut chat);
    for [_, service, template] in rows().filter(|[.., keys]| keys.contains("$user") || keys.contains("$bot"))
    {
        let [of_handle, of_nobody] = ["carla", "ninguem"].map(|user| {
            values["user"] = user.into();
            values["bot"] = user.into();
            let chat = &mut chat.clone();
            let answer = ask(chat, "ana", service, fill(template, &values));
            assert!(!chat.state.accounts.has_account(&name("carla")), "{service}");
            answer.is_ok()
        });
        assert!(of_nobody || !of_handle, "{service} {template}");
    }
}

#[test]
fn an_invited_name_waits_for_its_person_until_the_invitation_ends() {
    let (chat, _) = &mut team();
    let invitation = ask(chat, "ana", "invitation", json!({"for": "Carla"})).unwrap()["invitation"].take();
    let handle = json!({"channel": "geral", "handle": "carla"});
    assert_eq!(ask(chat, "olga", "handle", handle.clone()), Err(Refusal::HandleTaken.into()));
    assert_eq!(ask(chat, "mara", "handle", handle.clone()), Err(Refusal::Denied.into()));
    let login = json!({"user": "carla", "password": PASSWORD, "invitation": invitation});
    send(&mut chat.clone(), CLIENT, "login", login).unwrap();

    let listed = ask(chat, "ana", "named_invitations", json!({})).unwrap();
    ask(chat, "ana", "revoke_invitation", json!({"id": listed["invitations"][0]["id"]})).unwrap();
    ask(chat, "olga", "handle", handle).unwrap();
}

#[test]
fn an_administrator_traces_and_frees_the_handle_of_a_hidden_channel() {
    let (chat, _) = &mut team();
    hide_handle(chat);
    assert_eq!(
        ask(chat, "ana", "handles", json!({})),
        Ok(json!({"handles": [{"handle": "carla", "by": "eva"}]}))
    );
    assert_eq!(ask(chat, "olga", "handles", json!({})), Ok(json!({"handles": [{"handle": "carla"}]})));
    ask(chat, "ana", "free_handle", json!({"handle": "@Carla"})).unwrap();
    for handle in ["carla", "mara", "robo", "alertas"] {
        assert_eq!(
            ask(chat, "ana", "free_handle", json!({"handle": handle})),
            Err(Refusal::NoSuchHandle.into())
        );
    }
    let events = ask(chat, "ana", "audit_trail", json!({})).unwrap()["events"].take();
    assert!(!events.to_string().contains("oculto"));
    let acts = [&events[0], &events[1]].map(|event| ["action", "by", "user"].map(|key| &event[key]));
    assert_eq!(json!(acts), json!([["remove_handle", "ana", null], ["set_handle", "eva", null]]));
    ask(chat, "ana", "invitation", json!({"for": "carla"})).unwrap();
}

#[test]
fn the_call_of_a_former_handle_lasts_while_the_text_has_its_word() {
    let renamed = json!({"channel": "oculto", "handle": "ux"});
    let removed = json!({"channel": "oculto", "remove": true});
    for (change, is_taken_again) in [(renamed, false), (removed, true)] {
        let (chat, _) = &mut team();
        hide_handle(chat);
        ask(chat, "mara", "publish", json!({"channel": "geral", "message": "@carla vjea"})).unwrap();
        let target = chat.state.last_applied();
        ask(chat, "eva", "handle", change).unwrap();
        if is_taken_again {
            chat.invite("carla", false);
        }
        let found =
            chat.ask("mara", "full_lookup", json!({"targets": [target]})).unwrap()["messages"][0].take();
        assert_eq!(found["mentions"][0], json!((!is_taken_again).then_some("carla")));
        for (user, was_called) in [("eva", true), ("olga", false)] {
            let own = chat.ask(user, "handles", json!({})).unwrap();
            assert_eq!(own["former"] == found["former_handles"], was_called, "{user}");
        }

        for (text, calls) in [("@carla veja", 1), ("@olga e @Carla, vejam", 1), ("@olga e @outra, vejam", 0)]
        {
            ask(chat, "mara", "edit", json!({"target": target, "message": text})).unwrap();
            for (service, keys) in
                [("activity", json!({"unread": true})), ("search", json!({"query": "mentions:me"}))]
            {
                let found = chat.ask("eva", service, keys).unwrap();
                assert_eq!(found["messages"].as_array().unwrap().len(), calls, "{service} after {text}");
            }
        }
    }
}

fn warnings(chat: &mut MemoryChat, service: &str, text: &str) -> serde_json::Value {
    let keys = json!({"channel": "geral", "message": text, "now": true});
    ask(chat, "mara", service, keys).unwrap()["uncalled"].take()
}

#[test]
fn a_handle_takes_no_first_name_and_writers_are_warned_of_a_later_namesake() {
    let (chat, _) = &mut team();
    let handle = json!({"channel": "avisos", "handle": "marta"});
    let profile = json!({"display_name": "Marta Silva"});
    let earlier = &mut chat.clone();
    ask(earlier, "eva", "profile", profile.clone()).unwrap();
    assert_eq!(ask(earlier, "olga", "handle", handle.clone()), Err(Refusal::HandleTaken.into()));

    ask(chat, "olga", "handle", handle.clone()).unwrap();
    ask(chat, "eva", "profile", profile).unwrap();
    ask(chat, "olga", "handle", handle).expect("the channel has it already");
    assert!(warnings(chat, "publish", "@Marta oi").is_null(), "the handle calls her too");
    chat.must("eva", "leave", json!({"channel": "avisos"}));
    assert_eq!(warnings(chat, "publish", "@Marta oi"), json!([{"text": "@marta", "ambiguous": true}]));
    assert!(warnings(chat, "publish", "@Marta Silva e @marta").is_null());
}

#[test]
fn the_warning_about_a_hidden_handle_does_not_tell_whether_it_has_called_anybody() {
    let (chat, _) = &mut team();
    hide_handle(chat);
    for change in ["leave", "join"] {
        chat.must("eva", change, json!({"channel": "geral"}));
        for service in ["publish", "schedule"] {
            assert_eq!(
                warnings(chat, service, "@carla"),
                json!([{"text": "@carla"}]),
                "{service} after {change}"
            );
        }
    }
}
