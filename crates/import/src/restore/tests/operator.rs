//! Backups of what operators have done. Their records have no author.

use papo_chat::accounts;
use papo_protocol::FileId;
use papo_protocol::clock::Lamport;
use papo_protocol::operation::{AddEmoji, AttachFile, ImportMark, StartUpload, UploadChunk};
use papo_protocol::wire::request::{Body, Request};

use super::*;
use crate::chat::Chat;
use crate::id::Id;
use crate::send::{Import, Original, request};

fn operations_of_operators() -> impl Iterator<Item = Operation> {
    let all = Operation::WIRE_NAMES.iter().map(|service| samples::operation(service, "geral", "bia", "oi"));
    all.filter(Operation::may_be_operators)
}

pub(super) fn operate(chat: &mut MemoryChat, service: &str, keys: Value) {
    let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    let payload = chat.authorize("", operation).expect("it refers to no message");
    chat.append(None, false, None, payload).expect(service);
}

/// All tokens and hooks that work.
fn tokens(chat: &mut MemoryChat) -> Value {
    chat.ask("", "tokens", json!({})).expect("an operator gets all")["tokens"].take()
}

/// Sends a step as the import of another chat's export does.
pub(super) fn move_in(chat: &mut MemoryChat, author: Option<&str>, operation: impl Into<Operation>) {
    let (author, operation) = (author.map(samples::name), operation.into());
    let import = Import { author, operation, time: chat.time, clock: Lamport::default() };
    let reply = chat.reply(request(&import, Id::random(), &Original::authenticated()));
    reply.expect("it is answered").answer.expect("it is stored");
}

fn operated_team() -> MemoryChat {
    let mut chat = team();
    operate(&mut chat, "bot", json!({"name": "robo"}));
    for name in ["velho", "novo"] {
        operate(&mut chat, "token", json!({"name": name, "bot": "robo"}));
        operate(&mut chat, "hook", json!({"channel": "geral", "name": "alertas"}));
    }
    let made = tokens(&mut chat);
    chat.must("caio", "join", json!({"channel": "geral"}));
    operate(
        &mut chat,
        "hook_settings",
        json!({"id": made[3]["id"], "notify": ["caio"], "expect_every": 300}),
    );
    for first in [&made[0], &made[1]] {
        operate(&mut chat, "revoke_token", json!({"id": first["id"]}));
    }
    for service in ["read_token", "command", "skip_backlog", "bot_settings", "bot_addresses"] {
        operate(&mut chat, service, json!({"name": "deploy", "bot": "robo"}));
    }
    for service in ["mail_invitation", "test_mail"] {
        operate(&mut chat, service, json!({"email": "nova@example.org"}));
    }
    operate(&mut chat, "retention", json!({"days": 90, "whole_chat": true}));
    operate(&mut chat, "retention", json!({"days": 30, "channel": "cofre"}));
    operate(&mut chat, "make_public", json!({"channel": "cofre"}));
    operate(&mut chat, "accept_clock", json!({}));
    operate(&mut chat, "retire_archive", json!({"place": "/mnt/papo"}));
    operate(&mut chat, "role", json!({"user": "bia", "admin": true}));
    operate(&mut chat, "role", json!({"user": "ana", "admin": false}));
    operate(&mut chat, "provision", json!({"name": "nova"}));
    operate(&mut chat, "require_second_factor", json!({}));
    let keys = json!({"user": "nova", "email": "nova@example.org", "user_name": "n", "display_name": "N", "display_key": "n"});
    for service in [
        "directory_entry",
        "email",
        "display_name",
        "guest",
        "disable_second_factor",
        "deactivate",
        "reactivate",
        "delete_messages",
    ] {
        operate(&mut chat, service, keys.clone());
    }
    chat.must("bia", "invitation_link", json!({}));
    let id =
        chat.ask("bia", "invitations", json!({})).expect("she administers")["invitations"][0]["id"].take();
    let keys = json!({"user": "nova", "other": "caio", "identity": "7", "same": true, "state": "deleted", "guarded": true, "id": id});
    for service in [
        "revoke_invitation",
        "login_refused",
        "dismiss_login",
        "login_refused",
        "connect_login",
        "twin",
        "keep_account",
        "end_sessions",
        "reinstate",
        "directory_status",
        "password_rules",
    ] {
        operate(&mut chat, service, keys.clone());
    }
    operate(&mut chat, "admission", json!({"registration": "invite"}));
    let group = papo_protocol::GroupId::of_file("sre");
    operate(&mut chat, "user_group", json!({"id": group, "name": "sre"}));
    operate(&mut chat, "group_member", json!({"group": group, "user": "bia"}));
    operate(&mut chat, "channel", json!({"channel": "sala", "private": true}));
    operate(&mut chat, "default_channel", json!({"channel": "geral"}));
    operate(&mut chat, "profile_field", json!({"user": "bia", "field": "title", "value": "SRE"}));
    operate(&mut chat, "group_member", json!({"channel": "sala", "user": "ana"}));
    let keys = json!({"channel": "sala", "source": "file", "group": "sre", "subject": "Plantão", "handle": "sre", "user": "ana", "name": "Obra"});
    for service in ["declare", "tie", "subject", "handle", "transfer", "team_name"] {
        operate(&mut chat, service, keys.clone());
    }
    for (name, file) in [("gato", FileId(1)), ("rato", FileId(2))] {
        move_in(&mut chat, None, StartUpload { id: Some(file), ..StartUpload::new("a.gif", Some(3)) });
        move_in(&mut chat, None, UploadChunk::new(file, 0, *b"GIF", true));
        move_in(&mut chat, None, AddEmoji { name: name.into(), file });
    }
    operate(&mut chat, "remove_emoji", json!({"file": FileId(2)}));
    chat
}

#[test]
fn the_marks_and_the_late_files_of_an_import_are_restored() {
    let (mut original, mut restored) = (team(), MemoryChat::new());
    let target = original.must("ana", "publish", json!({"channel": "geral", "message": "📎 a.gif"}));
    let file = original.upload("ana", "a.gif", b"GIF", true).expect("it is stored");
    move_in(
        &mut original,
        Some("ana"),
        AttachFile { target, file, channel: Some("geral".into()), dst: None },
    );
    for (source, user, channel) in [
        ("1", None, None),
        ("2", None, None),
        ("3", Some("bia".into()), None),
        ("4", None, Some("geral".into())),
    ] {
        move_in(&mut original, None, ImportMark { source: source.to_owned(), user, channel });
    }
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_same(&restored, &original);
    assert!(restored.state.files.file_info(file).is_some());
    let marks = |chat: &MemoryChat| -> Vec<_> {
        let marks = chat.records().filter(|it| matches!(it.operation, Operation::ImportMark(_)));
        marks.map(|it| (it.from, it.operation)).collect()
    };
    assert_eq!(marks(&restored), marks(&original));
}

#[test]
fn everything_that_an_operator_can_do_is_restored_once() {
    let mut original = operated_team();
    for service in operations_of_operators().map(|operation| operation.wire_name()) {
        let is_done = original.records().any(|it| it.from.is_empty() && it.operation.wire_name() == service);
        assert!(is_done, "add `{service}` to this test");
    }
    let dir = tempfile::tempdir().expect("a directory");
    backup::directory(&mut original, dir.path(), true).expect("it is exported");
    for backup in [stream(exported(&mut original)), Source::Directory(dir.path().to_owned())] {
        let (mut restored, mut again) = (MemoryChat::new(), MemoryChat::new());
        import(&mut restored, &backup).expect("it is restored");
        import(&mut again, &stream(exported(&mut restored))).expect("a restored chat can be restored");
        for chat in [&mut original.clone(), &mut restored, &mut again] {
            let before = chat.state.last_applied();
            import(chat, &backup).expect("it can be repeated");
            assert_eq!(chat.state.last_applied(), before, "nothing is imported twice");
            assert_same(chat, &original);
            assert_eq!(
                (tokens(chat), chat.state.retention.retention_days(None)),
                (tokens(&mut original), Some(90))
            );
        }
    }
}

#[test]
fn a_backup_neither_brings_nor_retires_the_place_of_an_archive() {
    let mut original = team();
    operate(&mut original, "record_archive", json!({"place": "/theirs"}));
    operate(&mut original, "retire_archive", json!({"place": "/ours"}));
    let mut restored = MemoryChat::new();
    operate(&mut restored, "record_archive", json!({"place": "/ours"}));
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(restored.state.administration.archive_places().collect::<Vec<_>>(), ["/ours"]);
}

#[test]
fn a_later_backup_adds_what_an_operator_has_done_since_to_a_chat_in_use() {
    let (mut original, mut used) = (operated_team(), MemoryChat::new());
    used.must("zeca", "login", json!({}));
    import(&mut used, &stream(exported(&mut original))).expect("it is restored");

    let id = tokens(&mut original)[0]["id"].take();
    operate(&mut original, "revoke_token", json!({"id": id}));
    operate(&mut original, "role", json!({"user": "bia", "admin": false}));
    import(&mut used, &stream(exported(&mut original))).expect("it is restored");
    assert_eq!(tokens(&mut used), tokens(&mut original));
    assert!(!accounts::is_admin(&used.state, &samples::name("bia")));
}

#[test]
fn a_record_of_another_system_is_not_an_operators_for_lacking_an_author() {
    for operation in operations_of_operators() {
        let service = operation.wire_name();
        let body = Body::Import { operation, time: samples::TIME, clock: Lamport::new(1) };
        let request = Request { request_id: Some("r".into()), ..Request::new(body) };
        let is_stored = Request::decode(&request.encode())
            .is_ok_and(|it| team().append(None, false, None, it.body.payload().expect("a write")).is_ok());
        assert!(!is_stored, "{service}");
    }
}

#[test]
fn a_released_login_without_a_name_spoils_no_backup_and_stops_no_servidor_after_the_upgrade() {
    let mut chat = team_in(MemoryChat::of_version(4));
    let write = |chat: &mut MemoryChat, service| {
        let payload = chat.authorize("", samples::operation(service, "geral", "bia", "oi")).expect(service);
        chat.append(None, false, None, payload)
    };
    write(&mut chat, "login").expect("the log has always taken it");
    write(&mut chat, "audit_note").expect_err("a released log must replay as it did");
    import(&mut MemoryChat::new(), &stream(exported(&mut chat))).expect("the backup is whole");

    chat.append(None, false, None, Payload::RaiseClusterVersion(5)).expect("the upgrade is finished");
    write(&mut chat, "audit_note").expect("a servidor needs no password");
}
