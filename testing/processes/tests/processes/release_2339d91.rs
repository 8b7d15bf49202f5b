//! Today's programs open what release 2339d91 stored. `testing/releases/2339d91/README.md` describes it.

use papo_kit::cluster::PATIENCE;
use papo_kit::{PlainReply, until};
use papo_nemesis::clock::{self, Clock};
use papo_service::wall_time;
use serde_json::json;

use crate::releases::{
    OldChat, Release, assert_archive_continues, assert_archive_gives_the_digest, assert_as_left,
    assert_browser_continues, assert_code_of_app, assert_oldest_served_version,
    assert_recovery_codes_and_guests, assert_restored, each, finish_upgrade,
};

const RELEASE: Release = Release("2339d91");

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("83124b3d9d69593a75a7147a5633eccea642043c8292bded6dd331cfb835f42f");
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest();
}

#[test]
fn before_and_after_the_finish_everything_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    chat.assert_answers(RELEASE.reads());
    assert_browser_continues(&mut chat, "do terminal");
    assert_oldest_served_version(&chat.cluster);
    finish_upgrade(&chat.cluster);
    // This comes before the next single sign-on of its owner, however long ago the last one was.
    assert!(ask_with(&mut chat, "sofia").is_ok());
    assert_as_left(&mut chat);
    assert_usable(&mut chat);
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
    assert_usable(&mut chat);
}

/// This is a test of its own, because it needs `oathtool`.
#[test]
fn the_app_with_the_second_factor_still_works() {
    assert_code_of_app(&mut RELEASE.start());
}

/// Sessions and modals expire, so this chat runs ten minutes after the release's page was closed.
#[test]
fn devices_and_an_open_modal_outlast_the_upgrade() {
    let closed = RELEASE.json("browser.json")["time"].as_i64().expect("milliseconds") / 1000;
    let folder = tempfile::tempdir().expect("a directory");
    let mut clock = Clock::new(folder.path()).expect("the folder is ours");
    clock.set(closed + 600 - wall_time().as_nanos() / 1_000_000_000).expect("the folder is ours");
    let library = clock::library().expect("libfaketime is installed");
    let mut chat = RELEASE.start_after(|process| clock.install(&library, process));
    clock.readers.extend(chat.cluster.processes().filter_map(|process| process.pid()));
    finish_upgrade(&chat.cluster);

    let session = RELEASE.json("tokens.json")["device"].take();
    let devices = chat.client.settle("devices", &json!({ "session": session })).data["devices"].take();
    assert_eq!(each(&devices, "program"), ["firefox", "safari"]);
    assert_eq!(each(&devices, "system"), ["linux", "iphone"]);
    assert_eq!(["other_device", "ended_device"].map(|it| ask_with(&mut chat, it).is_ok()), [true, false]);

    let view = chat.must("caio", "views", &json!({}))["views"][0]["view"].take();
    let modal = chat.must("caio", "views", &json!({ "view": view }))["views"][0].take();
    assert_eq!(modal["layout"][0]["label"], "Ainda aberto");
}

fn assert_backup_is_restored(backup: &str) {
    let mut chat = RELEASE.restore(backup);
    assert_restored(&mut chat);
    assert_usable(&mut chat);
}

/// Reads with a credential of `tokens.json`.
fn ask_with(chat: &mut OldChat, credential: &str) -> PlainReply {
    let session = RELEASE.json("tokens.json")[credential].take();
    chat.client.settle("unread", &json!({ "session": session }))
}

/// Uses what the release stored. The recorded answers no longer hold afterwards.
fn assert_usable(chat: &mut OldChat) {
    assert_recovery_codes_and_guests(chat);
    assert_keywords_notify(chat);
    assert_files_are_searched(chat);
    assert_shortcut_opens_a_modal(chat);

    let reply = ask_with(chat, "caio");
    assert!(reply.is_ok(), "the release kept this token through a new password and a logout: {reply:?}");
}

fn assert_keywords_notify(chat: &mut OldChat) {
    let index =
        chat.must("ana", "publish", &json!({ "channel": "obras", "message": "em C++" }))["index"].take();
    let newest = chat.must("rita", "activity", &json!({ "seen": index }))["messages"][0].take();
    assert_eq!([&newest["index"], &newest["call"]], [&index, &json!("mention")]);
}

/// After the restore of a backup, the coordinator must first read the files again.
fn assert_files_are_searched(chat: &mut OldChat) {
    let hit = until("the word of a file is found", PATIENCE, || {
        chat.must("caio", "full_search", &json!({ "query": "jabuticabas" }))["messages"].get(0).cloned()
    });
    assert_eq!(hit["excerpts"][0]["file"], RELEASE.json("files.json")["ata.txt"]["file"]);
}

fn assert_shortcut_opens_a_modal(chat: &mut OldChat) {
    let shortcut = json!({ "kind": "shortcut", "bot": "robo", "callback_id": "pedir" });
    let interaction = chat.must("bia", "interact", &shortcut)["index"].take();
    let modal = json!({ "action": "open", "interaction": interaction, "title": "De novo", "layout": "[]" });
    let index = chat.must("robo", "show_view", &modal)["index"].take();
    let views = chat.must("bia", "views", &json!({ "seen": index }))["views"].take();
    assert_eq!(each(&views, "view"), [index]);
}
