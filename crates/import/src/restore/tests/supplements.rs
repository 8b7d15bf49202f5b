//! What a backup keeps beside the records of the log: the audit trail, and whom a message has called without naming them.

use std::time::Duration;

use papo_chat::preferences;
use papo_protocol::RegistrationRule;
use papo_protocol::log::MessageExtras;
use papo_protocol::operation::DeleteMessage;

use super::operator::operate;
use super::*;

/// The trail without indices and imports. Deleted channels are numbered in the order in which they appear.
fn trail(chat: &mut MemoryChat, reader: &str) -> Vec<Value> {
    let mut page = chat.ask(reader, "audit_trail", json!({"limit": 200})).expect("it is readable");
    let mut events = std::mem::take(page["events"].as_array_mut().expect("a list"));
    events.retain(|event| event["action"] != "import");
    let numbers: Vec<_> = events.iter().map(|event| event["channel_number"].clone()).collect();
    for event in &mut events {
        event["index"].take();
        if !event["channel_number"].is_null() {
            event["channel_number"] = json!(numbers.iter().position(|it| *it == event["channel_number"]));
        }
    }
    events
}

/// Restores a chat, and then the restored one. Importing either backup again must write nothing.
fn restored_twice(original: &mut MemoryChat) -> [MemoryChat; 2] {
    let [mut first, mut second] = [MemoryChat::new(), MemoryChat::new()];
    let backup = stream(exported(original));
    import(&mut first, &backup).expect("it is restored");
    let dir = tempfile::tempdir().expect("a directory");
    backup::directory(&mut first, dir.path(), true).expect("it is exported");
    import(&mut second, &Source::Directory(dir.path().to_owned())).expect("it is restored again");
    for chat in [original, &mut first, &mut second] {
        let last = chat.state.last_applied();
        import(chat, &backup).expect("it can be repeated");
        assert_eq!(chat.state.last_applied(), last, "nothing is imported twice");
    }
    [first, second]
}

/// Writes as a servidor does, which looks for keywords.
fn write(chat: &mut MemoryChat, author: &str, service: &str, keys: Value, replaced: Option<&str>) -> u64 {
    let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    let Ok(Payload::Chat(operation)) = chat.authorize(author, operation) else { panic!("it is refused") };
    let extras = MessageExtras {
        keywords: preferences::match_keywords(&chat.state, &operation, replaced),
        ..MessageExtras::default()
    };
    let payload = Payload::message(operation, extras);
    chat.append(Some(&samples::name(author)), true, None, payload).expect("it is accepted")
}

fn marked(chat: &mut MemoryChat, user: &str) -> Vec<Value> {
    let page = chat.ask(user, "activity", json!({"unread": true})).expect("everybody has some");
    page["messages"].as_array().expect("a list").iter().map(|it| it["message"].clone()).collect()
}

#[test]
fn a_choice_of_who_gets_in_stays_in_the_trail_of_an_install_that_has_chosen_otherwise() {
    let mut original = team();
    original.must("ana", "admission", json!({"registration": "open"}));
    let mut restored = MemoryChat::new();
    restored.time = original.time.plus(Duration::from_hours(1));
    operate(&mut restored, "admission", json!({"registration": "invite"}));
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(restored.state.accounts.registration_rule(RegistrationRule::Auto), RegistrationRule::Invite);
    assert!(trail(&mut restored, "").iter().any(|event| event["action"] == "registration_open"));
}

#[test]
fn the_audit_trail_outlasts_restores_and_hides_what_it_hid() {
    let mut chat = team();
    chat.must("bia", "hook", json!({"channel": "cofre", "name": "alertas"}));
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    chat.must("caio", "remove", json!({"channel": "geral", "user": "dora"}));
    chat.must("ana", "invitation_link", json!({"guest_of": ["geral"], "id": 1, "secret": "0123"}));
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    for hash in ["$argon2id$1", "$argon2id$2"] {
        chat.must("caio", "password", json!({"hash": hash}));
    }
    chat.must("ana", "token", json!({"name": "velho"}));
    let token = chat.ask("ana", "tokens", json!({})).expect("she has one")["tokens"][0]["id"].take();
    chat.must("ana", "revoke_token", json!({"id": token}));
    let file = chat.upload("caio", "festa.gif", b"GIF", true).expect("it is stored");
    chat.must("caio", "add_emoji", json!({"name": "festinha", "file": file}));
    chat.must("ana", "remove_emoji", json!({"file": file}));
    operate(&mut chat, "export_note", json!({"format": "html", "person": "bia", "private": true}));
    chat.append(None, false, None, Payload::SessionKey(vec![7; 32])).expect("it is never refused");
    chat.invite("eva", false);
    let before = ["", "ana"].map(|reader| trail(&mut chat, reader));
    assert!(before[0].len() >= 12 && before[1].len() < before[0].len(), "{before:?}");
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(["", "ana"].map(|reader| trail(&mut restored, reader)), before);
    }
}

#[test]
fn the_trail_keeps_what_was_done_to_messages_that_have_expired_since() {
    let mut chat = team();
    let root = chat.must("caio", "publish", json!({"channel": "geral", "message": "raiz"}));
    for thread in [None, Some(root)] {
        for remover in ["ana", "caio"] {
            let file = chat.upload("caio", "ata", b"ata", true).expect("it is stored");
            let message = json!({"channel": "geral", "message": "oi", "files": [file], "reply_to": thread});
            let target = chat.must("caio", "publish", message);
            chat.must(remover, "detach", json!({"target": target, "file": file}));
            chat.must(remover, "delete", json!({"target": target}));
        }
    }
    // Two who delete at the same time may both be authorized.
    let deletion = chat.authorize("ana", DeleteMessage::new(root).into()).expect("she administers");
    for _ in 0..2 {
        chat.append(Some(&samples::name("ana")), true, None, deletion.clone()).expect("it is accepted");
    }
    chat.must("ana", "retention", json!({"days": 1}));
    chat.time = chat.time.plus(Duration::from_hours(48));
    chat.expire();

    let before = trail(&mut chat, "");
    let count = |action: &str| before.iter().filter(|event| event["action"] == action).count();
    assert_eq!((count("delete_message"), count("delete_file")), (3, 2));
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(trail(&mut restored, ""), before);
    }
}

#[test]
fn the_trail_keeps_each_change_of_an_address_by_the_provider_once() {
    let mut chat = team();
    chat.must("ana", "provision", json!({"name": "nova", "user_name": "nova"}));
    chat.must("nova", "sso_claims", json!({"identity": "1", "traces": "velho@example.org"}));
    for email in ["novo@example.org", "outro@example.org"] {
        chat.must("nova", "sso_email", json!({"identity": "1", "email": email}));
    }
    let before = trail(&mut chat, "");
    assert_eq!(before.iter().filter(|event| event["action"] == "change_address").count(), 2);
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(trail(&mut restored, ""), before);
    }
}

#[test]
fn a_later_backup_repeats_no_act_of_a_channel_that_it_has_deleted() {
    let (mut chat, mut restored) = (team(), MemoryChat::new());
    import(&mut restored, &stream(exported(&mut chat))).expect("it is restored");
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    import(&mut restored, &stream(exported(&mut chat))).expect("it is restored");
    assert_eq!(trail(&mut restored, "").len(), trail(&mut chat, "").len());
}

#[test]
fn an_import_names_the_invitations_that_were_open_and_stores_no_such_name() {
    let (mut chat, mut restored) = (team(), MemoryChat::new());
    for name in ["zeca", "eva"] {
        operate(&mut chat, "invitation_note", json!({"name": name, "key": name, "admin": false}));
    }
    chat.invite("eva", false);
    let notes = import(&mut restored, &stream(exported(&mut chat))).expect("it is restored");
    assert!(notes.contains("Invite them again (`papo invite`): [\"zeca\"]"), "{notes}");
    assert!(!String::from_utf8(exported(&mut restored)).expect("text").contains("zeca"));
}

#[test]
fn the_marks_of_keywords_outlast_restores_also_those_of_earlier_keywords() {
    let mut chat = team();
    chat.must("bia", "join", json!({"channel": "geral"}));
    chat.must("bia", "keywords", json!({"keywords": ["pane"]}));
    let say = |chat: &mut MemoryChat, text: &str, root: Option<u64>| {
        write(chat, "caio", "publish", json!({"channel": "geral", "message": text, "reply_to": root}), None)
    };
    let read = say(&mut chat, "pane lida", None);
    chat.ask("bia", "read", json!({"channel": "geral", "upto": read})).expect("she is a member");
    let root = say(&mut chat, "pane geral", None);
    say(&mut chat, "outra pane", Some(root));
    for (before, after) in [("tudo bem", "agora pane"), ("pane falsa", "engano")] {
        let target = say(&mut chat, before, None);
        write(&mut chat, "caio", "edit", json!({"target": target, "message": after}), Some(before));
    }
    write(&mut chat, "caio", "message", json!({"dst": "bia", "message": "pane privada"}), None);
    chat.must("bia", "keywords", json!({"keywords": ["engano"]}));
    assert_eq!(marked(&mut chat, "bia"), ["pane privada", "agora pane", "outra pane", "pane geral"]);
    for restored in restored_twice(&mut chat) {
        assert_same(&restored, &chat);
    }
}

#[test]
fn a_keyword_can_call_more_people_than_one_request_names() {
    let mut chat = team();
    let people: Vec<_> = (0..130).map(|number| format!("p{number}")).collect();
    for user in &people {
        chat.must(user, "login", json!({}));
        chat.must(user, "join", json!({"channel": "geral"}));
        chat.must(user, "keywords", json!({"keywords": ["pane"]}));
    }
    write(&mut chat, "caio", "publish", json!({"channel": "geral", "message": "pane"}), None);
    for mut restored in restored_twice(&mut chat) {
        assert!(people.iter().all(|user| marked(&mut restored, user) == ["pane"]));
    }
}

#[test]
fn the_handle_of_a_deleted_channel_still_marks_its_messages() {
    let mut chat = team();
    chat.must("bia", "join", json!({"channel": "geral"}));
    chat.must("bia", "handle", json!({"channel": "cofre", "handle": "equipe"}));
    chat.must("ana", "publish", json!({"channel": "geral", "message": "@equipe", "mentions": ["equipe"]}));
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    assert_eq!(marked(&mut chat, "bia"), ["@equipe"]);
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(marked(&mut restored, "bia"), ["@equipe"]);
    }
}

#[test]
fn a_backup_has_no_supplement_before_the_upgrade_is_finished() {
    let mut chat = team_in(MemoryChat::of_version(5));
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    let has_one =
        |chat: &mut MemoryChat| String::from_utf8(exported(chat)).expect("text").contains("past_act");
    assert!(!has_one(&mut chat));
    chat.append(None, false, None, Payload::RaiseClusterVersion(6)).expect("it is never refused");
    assert!(has_one(&mut chat));
}

#[test]
fn the_language_of_mails_is_restored_and_ends_with_its_account() {
    let mut chat = team();
    chat.must("bia", "mail_choices", json!({"language": "de"}));
    let language = |chat: &mut MemoryChat| {
        chat.ask("bia", "own_mail", json!({})).expect("anybody may ask")["language"].take()
    };
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(language(&mut restored), "de");
        restored.must("ana", "forget", json!({"user": "bia"}));
        restored.must("bia", "login", json!({"hash": "$argon2id$"}));
        assert!(language(&mut restored).is_null());
    }
}

#[test]
fn a_restored_hook_goes_on_with_its_keys_and_settings() {
    use papo_protocol::operation::{ReportFields, Wording};
    use papo_protocol::{ReportedState, Severity};

    let mut chat = team();
    chat.must("ana", "channel", json!({"channel": "alertas"}));
    chat.must("ana", "join", json!({"channel": "alertas"}));
    chat.must("ana", "hook", json!({"channel": "alertas", "name": "vigia"}));
    let settings = |chat: &mut MemoryChat| {
        chat.ask("ana", "tokens", json!({"channel": "alertas"})).expect("she owns it")["tokens"][0].take()
    };
    let hook = settings(&mut chat)["id"].as_u64().expect("an id");
    chat.must("ana", "handle", json!({"channel": "alertas", "handle": "plantao"}));
    chat.must("ana", "hook_settings", json!({"id": hook, "notify": ["ana", "plantao"], "expect_every": 300}));
    chat.must("ana", "handle", json!({"channel": "alertas", "handle": "sobreaviso"}));
    let deliver = |chat: &mut MemoryChat, key, time, severity, text: &str| {
        let state = ReportedState {
            key,
            severity,
            order: Some((time, 0)),
            digest: time as u64,
            ..ReportedState::default()
        };
        let english = Some(Wording { message: text.into(), history: text.into() });
        chat.time = chat.time.plus(Duration::from_secs(1));
        chat.report("vigia", ReportFields { hook, state: Some(state), english, ..ReportFields::default() })
            .expect("it is accepted");
    };
    deliver(&mut chat, 1, 10, Severity::Info, "disk down");
    deliver(&mut chat, 2, 10, Severity::Info, "network down");
    deliver(&mut chat, 1, 20, Severity::Resolved, "disk up");
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(
            settings(&mut restored)["settings"],
            json!({"notify": ["ana", "sobreaviso"], "expect_every": 300, "language": "en"})
        );
        deliver(&mut restored, 1, 10, Severity::Info, "disk down");
        deliver(&mut restored, 2, 20, Severity::Resolved, "network up");
        let page = restored.ask("ana", "messages", json!({"channel": "alertas"})).expect("she may read it");
        let texts =
            page["messages"].as_array().expect("a list").iter().filter_map(|it| it["message"].as_str());
        assert_eq!(Vec::from_iter(texts), ["disk up", "network up"]);

        restored.must("ana", "revoke_token", json!({ "id": hook }));
        let before = restored.state.last_applied();
        import(&mut restored, &stream(exported(&mut chat))).expect("it can be repeated");
        assert_eq!(restored.state.last_applied(), before, "an ended key is not imported again");
        assert!(!String::from_utf8_lossy(&exported(&mut restored)).contains("hook_key"));
    }
}

#[test]
fn a_restore_keeps_what_repeats_with_its_next_time() {
    let mut chat = team();
    let rule = json!({"weekdays": [1], "time": "09:00", "time_zone": "UTC"});
    let first = chat.must("ana", "schedule", json!({"dst": "ana", "message": "rascunho", "now": true}));
    chat.must("ana", "repeat", json!({"target": first, "rule": rule}));
    chat.must(
        "ana",
        "schedule",
        json!({"dst": "ana", "message": "troca de turno", "now": true, "target": first}),
    );
    let (target, now) = (chat.send_due_message(), papo_protocol::clock::timestamp::format(chat.time));
    chat.must("ana", "save", json!({"target": target, "remind_at": now}));
    chat.must("ana", "repeat", json!({"target": target, "rule": rule}));
    chat.remind();
    chat.log_next_times();
    let next = |chat: &mut MemoryChat| {
        [("scheduled", "at"), ("saved", "remind_at")].map(|(service, time)| {
            let listed = chat.ask("ana", service, json!({})).expect("she may ask")["messages"][0].take();
            json!([listed[time], listed["repeats"]["weekdays"], listed["repeats"]["time_zone"]])
        })
    };
    let expected = next(&mut chat);
    assert!(
        expected.iter().all(|it| it[0].as_str().is_some_and(|at| at.contains("T09:00")) && it[2] == "UTC")
    );
    for mut restored in restored_twice(&mut chat) {
        assert_eq!(next(&mut restored), expected);
    }
}
