//! Today's programs open what release f5c4fc9 stored. `testing/releases/f5c4fc9/README.md` describes it.

use papo_kit::cluster::{Gateway, PATIENCE};
use papo_kit::mail::MailServer;
use papo_kit::{metric, until};
use serde_json::{Value, json};

use crate::releases::{
    OldChat, Release, assert_archive_continues, assert_archive_gives_the_digest, assert_as_left,
    assert_browser_continues, assert_code_of_app, assert_oldest_served_version,
    assert_recovery_codes_and_guests, assert_restored, each, finish_upgrade, text,
};

const RELEASE: Release = Release("f5c4fc9");
/// The scheduled message whose time came after the release had stopped.
const OVERDUE: &str = "venceu com o chat parado";

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("214be8248146bc1646d9afb999aeb64c3ee7dd835cd4f5e4f24dd6be8ece4283");
}

/// Letters wait for only seven days, so a running chat drops them with its first entry.
#[test]
fn each_disk_gives_the_digest_and_the_waiting_letters_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest_and(|cluster, servidor| {
        until(&format!("four letters wait at {servidor}"), PATIENCE, || {
            (metric(cluster.http_port(servidor), "papo_servidor_mails_waiting") == Some(4.0)).then_some(())
        });
    });
}

#[test]
fn before_and_after_the_finish_everything_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    chat.assert_answers(RELEASE.reads());
    assert_browser_continues(&mut chat, "do terminal");
    assert_bot_continues(&mut chat);
    assert_oldest_served_version(&chat.cluster);
    assert_messages_have_details(&mut chat);
    finish_upgrade(&chat.cluster);
    // The pause since the release counts as a step of the clock.
    assert!(sent_to_dora(&mut chat).is_empty());
    chat.accept_clock();
    until("the overdue message is sent", PATIENCE, || sent_to_dora(&mut chat).pop());
    assert_as_left(&mut chat);
    assert_usable(&mut chat);
    assert_eq!(sent_to_dora(&mut chat), [OVERDUE]);
}

#[test]
fn the_backup_stream_is_restored() {
    assert_backup_is_restored("backup.jsonl.gz");
}

#[test]
fn the_backup_directory_is_restored() {
    assert_backup_is_restored("backup");
}

#[test]
fn the_archive_is_restored_and_continued() {
    let mut chat = RELEASE.restore_archive();
    assert_archive_gives_the_digest(&chat);
    assert_as_left(&mut chat);
    assert_archive_continues(&mut chat);
    assert_overdue_is_returned(&mut chat);
    assert_usable(&mut chat);
}

/// Of the tests of this release, only this one needs Python, OpenSSL and `oathtool`.
#[test]
fn stored_addresses_get_mail_and_the_app_with_the_second_factor_still_works() {
    let server = MailServer::start("plain", &[]);
    let url = format!("--smtp-url=smtp://{}", server.address());
    let flags = [&url, "--mail-from=papo@example.org", "--page-url=http://localhost/"].map(str::to_owned);
    let mut chat = RELEASE.start_after(|process| {
        if process.name().starts_with("servidor") {
            process.add_arguments(&flags);
        }
    });
    let gateway = Gateway::start(&chat.cluster, "gateway", &[]);
    let post = |service: &str, data: Value| {
        let request = format!("POST /api/v1/{service}");
        gateway.send(&request, &["content-type: application/json"], data.to_string().as_bytes()).ok();
    };

    post("forgot_password", json!({ "account": "bia" }));
    let mail = until("bia gets a mail", PATIENCE, || {
        Some(server.receive()).filter(|mail| mail.to == "bia@example.org")
    });
    let login = json!({ "user": "bia", "password": "uma senha nova", "invitation": mail.code("#convite=") });
    let reply = chat.client.settle("login", &login);
    assert!(reply.is_ok(), "{reply:?}");

    post(&format!("stop_mail?link={}", text(&RELEASE.json("tokens.json")["stop_mail"])), json!({}));
    until("the link that the release mailed takes effect", PATIENCE, || {
        (chat.must("caio", "own_mail", &json!({}))["unread"] == false).then_some(())
    });

    assert_code_of_app(&mut chat);
}

fn assert_backup_is_restored(backup: &str) {
    let mut chat = RELEASE.restore(backup);
    assert_restored(&mut chat);
    assert_overdue_is_returned(&mut chat);
    assert_usable(&mut chat);
}

fn sent_to_dora(chat: &mut OldChat) -> Vec<Value> {
    each(&chat.must("voltou", "messages", &json!({ "with": "dora" }))["messages"], "message")
}

/// A restored chat cannot know whether the original one has sent it.
fn assert_overdue_is_returned(chat: &mut OldChat) {
    let returned = until("the overdue message is returned", PATIENCE, || {
        let scheduled = chat.must("voltou", "scheduled", &json!({}))["messages"].take();
        (each(&scheduled, "refused") == ["restored"]).then_some(scheduled)
    });
    assert_eq!(returned[0]["message"], OVERDUE);
    assert!(sent_to_dora(chat).is_empty());
}

/// The bot gets only what came after its position. A restored chat has no backlog.
fn assert_bot_continues(chat: &mut OldChat) {
    let page = chat.must("robo", "bot_events", &json!({ "since": 0 }));
    assert_eq!(page["events"][0]["about"]["message"], "enquanto tito estava fora", "{page}");
}

/// Uses what the release stored. The recorded answers no longer hold afterwards.
fn assert_usable(chat: &mut OldChat) {
    assert_recovery_codes_and_guests(chat);
    assert_previews_controls_and_commands(chat);
    assert_only_the_present_handle_calls(chat);
    assert_scheduled_file_is_sent(chat);

    let token = RELEASE.json("tokens.json")["read_only"].take();
    let write = json!({ "session": token, "channel": "geral", "message": "só leio" });
    assert_eq!(chat.client.settle("publish", &write).reason(), "read_only_token");
}

fn assert_messages_have_details(chat: &mut OldChat) {
    let found = chat.must("bia", "lookup", &json!({ "targets": [143, 50] }))["messages"].take();
    assert_eq!([&found[0]["preview"]["title"], &found[1]["controls"][0]["label"]], ["A planta", "Aprovar"]);
}

fn assert_previews_controls_and_commands(chat: &mut OldChat) {
    let page = chat.must("bia", "messages", &json!({ "channel": "geral" }));
    let targets = json!({ "targets": each(&page["messages"], "index") });
    assert_eq!(each(&chat.must("bia", "previews", &targets)["previews"], "title"), ["A planta"]);

    let target = chat.must("bia", "message_controls", &targets)["messages"][0]["index"].take();
    chat.must("bia", "press", &json!({ "target": target, "action_id": "aprovar" }));
    let command =
        chat.must("bia", "run_command", &json!({ "channel": "geral", "name": "implantar", "text": "hoje" }));
    let read = json!({ "since": 0, "interactions_only": true, "seen": command["index"] });
    let events = chat.must("robo", "bot_events", &read)["events"].take();
    assert_eq!([&events[0]["control"]["value"], &events[1]["text"]], ["pedido 7", "hoje"], "{events}");
}

fn assert_only_the_present_handle_calls(chat: &mut OldChat) {
    let [present, former] = ["@construtores", "@pedreiros"].map(|handle| {
        chat.must("ana", "publish", &json!({ "channel": "geral", "message": handle }))["index"].take()
    });
    assert_eq!(chat.must("caio", "activity", &json!({ "seen": former }))["messages"][0]["index"], present);
}

fn assert_scheduled_file_is_sent(chat: &mut OldChat) {
    let waiting = chat.must("bia", "scheduled", &json!({}))["messages"][1].take();
    let files = each(&waiting["files"], "id");
    let now = json!({ "target": waiting["index"], "channel": "geral", "message": "agora", "files": files, "now": true });
    chat.must("bia", "schedule", &now);
    let sent = until("the scheduled message is sent", PATIENCE, || {
        let last =
            chat.must("caio", "messages", &json!({ "channel": "geral", "limit": 1 }))["messages"][0].take();
        (last["message"] == "agora").then_some(last)
    });
    assert_eq!(each(&sent["files"], "name"), ["ata.txt"]);
}
