mod accounting;
mod apps;
mod chat;
mod comeback;
mod departures;
mod everyday;
mod facts;
mod files;
mod lost_files;
mod meanwhile;
mod namesakes;
mod newer_wins;
mod operator;
mod people;
mod public_channels;
mod request_ids;
mod retention;
mod separate_ways;
mod supplements;
mod user_groups;
mod vanished;

use std::io::Write;
use std::path::Path;

use papo_chat::{accounts, descriptions};
use papo_fuzz::chat::USERS;
use papo_fuzz::{corrupted, corruptions, samples};
use papo_protocol::log::Payload;
use papo_protocol::{CLUSTER_VERSION, Operation};
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::input::source::{Source, Stored};
use crate::run::{inspect, take_all};
use crate::tally::Tally;
use crate::{Scope, backup};
use chat::MemoryChat;

fn exported(chat: &mut MemoryChat) -> Vec<u8> {
    let mut bytes = Vec::new();
    backup::stream(chat, &mut bytes, true, papo_service::Failure::failed).expect("it is exported");
    bytes
}

fn stream(bytes: impl AsRef<[u8]>) -> Source {
    let mut file = tempfile::tempfile().expect("a file");
    file.write_all(bytes.as_ref()).expect("there is room");
    Stored::file(file).into()
}

fn in_first_format(backup: &str) -> String {
    let first_format = |line: &str| {
        let mut line: serde_json::Map<String, Value> = serde_json::from_str(line).expect("JSON");
        line.retain(|key, _| {
            !["provenance", "also", "format", "records", "checksum"].contains(&key.as_str())
        });
        format!("{}\n", json!(line))
    };
    backup.lines().map(first_format).collect()
}

/// Imports as the command does, and returns its notes or its error.
fn import(chat: &mut MemoryChat, source: &Source) -> Result<String, String> {
    import_with(chat, source, &Scope::default())
}

fn import_with(chat: &mut MemoryChat, source: &Source, scope: &Scope) -> Result<String, String> {
    let tallies = source.files().into_iter().map(|file| (file, Tally::default())).collect();
    let notes = inspect(source, scope, Default::default()).and_then(|inspection| {
        if !scope.partial {
            inspection.require_whole()?;
        }
        take_all(chat, source, &inspection, scope, &tallies)
    });
    assert!(tallies.values().all(|tally| tally.failed.get() == 0), "a record was refused");
    notes.map(|notes| notes.join("\n")).map_err(|failure| failure.to_string())
}

/// Ana administers the chat. Bia owns the private channel, in which Caio is. Dora has no password.
fn team() -> MemoryChat {
    team_in(MemoryChat::new())
}

fn team_in(mut chat: MemoryChat) -> MemoryChat {
    chat.invite("ana", true);
    for user in ["bia", "caio"] {
        chat.must(user, "login", json!({"hash": format!("$argon2id${user}")}));
    }
    chat.must("dora", "login", json!({}));
    chat.must("caio", "channel", json!({"channel": "geral"}));
    chat.must("bia", "channel", json!({"channel": "cofre", "private": true}));
    chat.must("bia", "invite", json!({"channel": "cofre", "user": "caio"}));
    chat.must("caio", "publish", json!({"channel": "cofre", "message": "segredo"}));
    chat
}

/// Does one of all things that happen in a chat.
fn act(chat: &mut MemoryChat, random: &mut fastrand::Rng) {
    let before = chat.state.last_applied();
    match random.u8(..40) {
        0 | 1 => chat.invite(USERS[random.usize(..USERS.len())], random.u8(..4) == 0),
        2..12 => chat.act_as_reader(random),
        _ => chat.act(random),
    }
    // The coordinator would finish it. A restore does not go on with one.
    if let Some(record) = chat.record(chat.state.last_applied()).filter(|it| it.index > before)
        && let Operation::DeleteMessages(deletion) = record.operation
    {
        operator::operate(
            chat,
            "messages_deleted",
            json!({"user": deletion.user.display(), "upto": record.index}),
        );
    }
}

#[track_caller]
fn assert_same(restored: &MemoryChat, original: &MemoryChat) {
    assert_shows(restored, &original.observe());
}

#[track_caller]
fn assert_shows(restored: &MemoryChat, original: &[String]) {
    let restored = restored.observe();
    restored.iter().zip(original).for_each(|(restored, original)| assert_eq!(restored, original));
    assert_eq!(restored.len(), original.len());
}

proptest! {
    #![proptest_config(papo_fuzz::cases(40))]

    #[test]
    fn everybody_sees_and_may_do_what_they_could_before(seed: u64, steps in 0..250, as_files: bool, crash in 0..150_usize) {
        let (mut original, mut random) = (team(), fastrand::Rng::with_seed(seed));
        (0..steps).for_each(|_| act(&mut original, &mut random));
        let dir = tempfile::tempdir().expect("a directory");
        let backup = if as_files {
            backup::directory(&mut original, dir.path(), true).expect("it is exported");
            Source::Directory(dir.path().to_owned())
        } else {
            stream(exported(&mut original))
        };

        crate::check(&backup, &Scope::default()).expect("it can be restored");
        let mut restored = MemoryChat::new();
        restored.answers_left = crash;
        let _ = import(&mut restored, &backup);
        restored.forget_requests();
        import(&mut restored, &backup).expect("it continues");
        let seen = original.observe();
        assert_shows(&restored, &seen);
        for user in USERS.into_iter().filter(|user| original.has_private_data(user)) {
            assert!(restored.clone().tries(user, "login", json!({"hash": "$argon2id$x"})).is_err(), "{user} is free");
        }

        let second = stream(exported(&mut restored));
        let mut again = MemoryChat::new();
        import(&mut again, &second).expect("a restored chat can be restored");
        assert_shows(&again, &seen);
        for chat in [&mut original, &mut restored, &mut again] {
            let before = chat.state.last_applied();
            import(chat, &backup).expect("it can be repeated");
            assert_eq!(chat.state.last_applied(), before, "nothing is imported twice");
        }
    }

    #[test]
    fn a_corrupted_backup_is_refused_or_says_the_same(corruptions in corruptions()) {
        let (mut original, mut restored) = (team(), MemoryChat::new());
        let whole = exported(&mut original);
        match import(&mut restored, &stream(corrupted(&whole, &whole, &corruptions))) {
            Ok(_) => assert_same(&restored, &original),
            Err(_) => assert_eq!(restored.state.last_applied(), 1, "nothing is written"),
        }
    }
}

#[test]
fn the_property_covers_every_operation() {
    let mut missing = Operation::WIRE_NAMES.to_vec();
    // Chance does not reach these, so `people`, `operator` and the tests with processes have them. No backup has `audit_note` or those after it.
    missing.retain(|service| {
        ![
            "guest_ended",
            "sso_email",
            "require_second_factor",
            "use_code",
            "make_public",
            "setup",
            "import_mark",
            "past_act",
            "past_calls",
            "hook_key",
            "attach",
            "audit_note",
            "invitation_note",
            "record_archive",
            "retire_archive",
            "accept_clock",
            "export_note",
            "file_text",
            "call_answer",
            "delete_creations",
        ]
        .contains(service)
    });
    // Each new operation shifts what a seed draws, so the rare ones may need more seeds.
    for seed in 0..400 {
        if missing.is_empty() {
            break;
        }
        let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(seed));
        (0..125).for_each(|_| act(&mut chat, &mut random));
        missing.retain(|service| chat.records().all(|record| record.operation.wire_name() != *service));
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn readers_of_the_first_format_get_present_texts_and_a_group_as_a_private_channel() {
    let mut chat = team();
    chat.must("ana", "group", json!({"users": ["bia", "caio"]}));
    let said = chat.must("ana", "publish", json!({"channel": "geral", "message": "antes"}));
    chat.must("ana", "edit", json!({"target": said, "message": "depois"}));
    chat.must("bia", "react", json!({"target": said, "emoji": "👍"}));
    let backup = String::from_utf8(exported(&mut chat)).expect("text");
    let lines: Vec<Value> = backup.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let services = || lines.iter().filter_map(|line| line["service"].as_str());
    assert!(services().all(|service| Operation::introduced_in(service) == Some(1)), "{backup}");
    let group = lines.iter().find(|line| line["users"].is_array()).expect("it has a line of its own");
    assert_eq!((&group["service"], &group["private"]), (&json!("channel"), &json!(true)));
    assert!(lines.iter().any(|line| line["message"] == "depois") && !backup.contains("antes"));
}

#[test]
fn the_colour_of_an_edit_is_restored() {
    let (mut chat, mut restored) = (team(), MemoryChat::new());
    for color in ["good", ""] {
        let said =
            chat.must("ana", "publish", json!({"channel": "geral", "message": "1", "color": "danger"}));
        chat.must("ana", "edit", json!({"target": said, "message": "2", "color": color}));
        chat.must("ana", "edit", json!({"target": said, "message": "3"}));
    }
    import(&mut restored, &stream(exported(&mut chat))).expect("it is restored");
    let page = restored.ask("ana", "messages", json!({"channel": "geral"})).expect("it is public");
    assert_eq!(json!([0, 1].map(|at| &page["messages"][at]["color"])), json!(["#2eb886", null]));
}

#[test]
fn an_ended_call_is_restored_without_deleted_people_and_a_running_one_as_a_plain_message() {
    let (mut chat, mut restored) = (team(), MemoryChat::new());
    let group = chat.must("ana", "group", json!({"users": ["bia", "caio"]}));
    let channel = json!(chat.record(group).expect("it is logged").operation.fields())["channel"].take();
    let place = json!({"channel": channel});
    chat.call_in_vain("ana", place.clone()).expect("she is in the group");
    chat.must("caio", "forget", json!({}));
    chat.start_call("bia", place.clone()).expect("the first call has ended");
    chat.call_in_vain("ana", json!({"channel": "geral"})).expect("it is public");
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));

    import(&mut restored, &stream(exported(&mut chat))).expect("it is restored");
    let page = restored.ask("ana", "full_messages", place).expect("she is in the group");
    assert_eq!(page["messages"][0]["call_state"], json!({"seconds": 0, "missed": ["bia"]}));
    assert_eq!(page["messages"][1]["message"], "Chamada");
    assert!(!restored.state.calls.has_running_calls());
}

#[test]
fn a_clash_stops_the_import_before_it_writes() {
    let backup = stream(exported(&mut team()));
    for (user, service, fields, named) in [
        ("Caio", "login", json!({"hash": "$argon2id$x"}), "another account \"caio\""),
        ("zeca", "channel", json!({"channel": "cofre"}), "another channel \"cofre\""),
    ] {
        let mut chat = MemoryChat::new();
        chat.must(user, service, fields);
        let error = import(&mut chat, &backup).expect_err("a clash");
        assert!(error.contains(named), "{error}");
        assert_eq!(chat.state.last_applied(), 2);
    }
}

#[test]
fn what_is_public_is_merged_and_a_name_without_private_data_stays_free() {
    let mut chat = MemoryChat::new();
    chat.must("bot", "login", json!({}));
    chat.must("bot", "channel", json!({"channel": "geral"}));
    import(&mut chat, &stream(exported(&mut team()))).expect("it is restored");
    let geral = descriptions::channel_info(&chat.state, None, &samples::name("geral")).expect("a channel");
    assert_eq!(geral.owner.as_deref(), Some("caio"));
    chat.must("dora", "login", json!({}));
}

#[test]
fn damage_is_named_and_the_habits_of_editors_are_none() {
    let whole = String::from_utf8(exported(&mut team())).expect("text");
    let lines: Vec<&str> = whole.lines().collect();
    for (backup, cause) in [
        (lines[..5].join("\n"), "cut off after 5 records"),
        (lines[1..].join("\n"), "has 7 records, and was written with 8"),
        (whole.replace("segredo", "sagrado"), "checksum"),
        (whole.replacen('{', "", 1), "line 1 is damaged"),
        (whole.replace("\"format\":2", "\"format\":99"), "newer release"),
        (whole.repeat(2), "each backup by itself"),
    ] {
        let error = import(&mut MemoryChat::new(), &stream(backup)).expect_err(cause);
        assert!(error.contains(cause), "{error}");
    }
    let dir = tempfile::tempdir().expect("a directory");
    backup::directory(&mut team(), dir.path(), true).expect("it is exported");
    std::fs::remove_file(dir.path().join(backup::REST)).expect("it is there");
    let error =
        import(&mut MemoryChat::new(), &Source::Directory(dir.path().to_owned())).expect_err("it is cut");
    assert!(error.contains("rest.jsonl is missing"), "{error}");

    let saved = format!("\u{feff}{}\r\n\r\n \n", lines.join("\r\n"));
    for bytes in [saved.encode_utf16().flat_map(u16::to_le_bytes).collect(), saved.into_bytes()] {
        assert_eq!(import(&mut MemoryChat::new(), &stream(bytes)), Ok(String::new()));
    }
}

#[test]
fn a_backup_without_ids_restores_the_last_state_and_names_what_it_lacks() {
    // Releases without ids passed no channel on at an expulsion.
    let mut original = team_in(MemoryChat::of_version(2));
    original.must("bia", "forget", json!({}));
    for user in ["ana", "dora"] {
        original.must("caio", "invite", json!({"channel": "cofre", "user": user}));
    }
    for user in ["caio", "dora"] {
        original.must("ana", "remove", json!({"user": user}));
    }
    original.invite("caio", false);
    let backup = in_first_format(&String::from_utf8(exported(&mut original)).expect("text"));
    let mut restored = MemoryChat::new();
    let notes = import(&mut restored, &stream(backup)).expect("it is restored");
    assert!(notes.contains("does not hold"), "{notes}");
    original
        .append(None, false, None, Payload::RaiseClusterVersion(CLUSTER_VERSION))
        .expect("it is never refused");
    assert_same(&restored, &original);
}

#[test]
fn the_backups_of_the_second_release_restore_one_chat() {
    let release = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/2ec15c8");
    let [files, stream] = ["backup", "backup.jsonl"].map(|name| {
        let (mut chat, source) = (MemoryChat::new(), Source::open(&release.join(name)).expect("it is kept"));
        import(&mut chat, &source).expect("it is restored");
        let before = chat.state.last_applied();
        import(&mut chat, &source).expect("it can be repeated");
        assert_eq!(chat.state.last_applied(), before);
        chat
    });
    assert_same(&files, &stream);
    let written = std::fs::read_to_string(release.join("backup/messages.jsonl")).expect("it is kept");
    assert_eq!(stream.messages().len(), written.lines().count());
    assert!(accounts::is_admin(&stream.state, &samples::name("ana")));
    assert!(
        stream.state.accounts.users().all(|user| !user.starts_with('(')),
        "deleted accounts stay deleted"
    );
}

#[test]
fn a_later_backup_ends_subscriptions_and_overrides_no_decision_of_this_chat() {
    let subscribe = |chat: &mut MemoryChat, user, id| {
        let mut keys = json!(samples::operation("subscribe", "", "", "").fields());
        keys["id"] = json!(id);
        chat.must(user, "subscribe", keys);
    };
    let (mut original, mut restored) = (team(), MemoryChat::new());
    subscribe(&mut original, "caio", 1);
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(restored.state.credentials.subscribers().count(), 1);
    restored.must("ana", "remove", json!({"user": "bia"}));

    original.must("caio", "logout", json!({}));
    subscribe(&mut original, "bia", 2);
    original.must("ana", "role", json!({"user": "bia", "admin": true}));
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(restored.state.credentials.subscribers().count(), 0);
    assert!(!accounts::is_admin(&restored.state, &samples::name("bia")));
}
