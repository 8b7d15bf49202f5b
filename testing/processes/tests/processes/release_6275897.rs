//! Today's programs open what release 6275897 stored. `testing/releases/6275897/README.md` describes it.

use std::fs;

use papo_kit::cluster::Gateway;
use serde_json::{Value, json};

use crate::releases::{OldChat, Release, cluster_versions, finish_upgrade, sha256};

pub(crate) const RELEASE: Release = Release("6275897");

#[test]
fn the_files_are_unchanged() {
    RELEASE.assert_unchanged("bfc556d309b54d263f92bcd9d80d1c4b662e6722818e6d9689e9137d3ab35829");
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    RELEASE.assert_each_disk_gives_the_digest();
}

#[test]
fn before_the_finish_everything_is_as_the_release_left_it() {
    let mut chat = RELEASE.start();
    assert_as_left(&mut chat);
    assert_eq!(cluster_versions(&chat.cluster), [2; 3]);
}

#[test]
fn the_finish_changes_nothing_outside_the_orphans() {
    let mut chat = RELEASE.start();
    finish_upgrade(&chat.cluster);
    assert_as_left(&mut chat);
}

#[test]
fn the_backup_stream_is_restored() {
    assert_restored("backup.jsonl.gz");
}

#[test]
fn the_backup_directory_is_restored() {
    assert_restored("backup");
}

fn assert_as_left(chat: &mut OldChat) {
    chat.assert_answers(RELEASE.reads());
    chat.assert_terminal_continues();
    assert_files_and_credentials(chat);
    for user in chat.people() {
        chat.must(&user, "publish", &json!({ "channel": "geral", "message": "ainda aqui" }));
    }
    chat.assert_equal_digests();
}

fn assert_restored(backup: &str) {
    /// A restore gives records new indices and request ids.
    fn remove_indices(value: &mut Value) {
        match value {
            Value::Object(keys) => {
                let indices =
                    ["index", "previous", "reply_to", "target", "thread", "upto", "joined", "last", "found"];
                keys.retain(|key, value| {
                    key != "request_id" && !(value.is_number() && indices.contains(&key.as_str()))
                });
                keys.values_mut().for_each(remove_indices);
            }
            Value::Array(items) => items.iter_mut().for_each(remove_indices),
            _ => {}
        }
    }

    let mut chat = RELEASE.restore(backup);
    let mut reads = RELEASE.reads();
    // Sessions end with a restore, and `gil` has no password.
    reads.retain(|read| read.user != "gil" && read.data["thread"].is_null() && read.data["around"].is_null());
    reads.iter_mut().for_each(|read| remove_indices(&mut read.answer));
    chat.assert_answers(reads);
    assert_files_and_credentials(&mut chat);
}

fn assert_files_and_credentials(chat: &mut OldChat) {
    let gateway = Gateway::start(&chat.cluster, "gateway", &["--registration=invite"]);
    for (name, file) in RELEASE.json("files.json").as_object().expect("a map") {
        let session = chat.session(text(&file["user"]));
        let download = gateway.download(&session, text(&file["file"]), &[]);
        assert_eq!(download.status, 200, "{name}: {}", download.body);
        let path = chat.cluster.folder().join(name);
        fs::write(&path, download.bytes).expect("the folder is ours");
        assert_eq!(sha256(&path), file["sha256"], "{name}");
    }

    let tokens = RELEASE.json("tokens.json");
    let read = |token| gateway.call(text(&tokens[token]), "about", &json!({ "channel": "cofre" })).status;
    assert_eq!([read("bia"), read("revoked")], [200, 401]);

    let post = |hook| {
        let path = format!("/hooks/{}", text(&tokens[hook]));
        gateway.ask("POST", &path, "", &json!({ "text": "disco livre" })).status
    };
    assert_eq!([post("hook"), post("revoked_hook")], [200, 404]);

    let register = |link| {
        let login = json!({ "user": link, "password": "um bom segredo", "register": true, "invitation": tokens[link], "request_id": link });
        let answer = gateway.ask("POST", "/session", "", &login);
        (answer.cookie.is_some(), answer.body["reason"].clone())
    };
    assert_eq!(register("invitation"), (true, Value::Null));
    assert_eq!(register("revoked_invitation"), (false, "invitation_used".into()));

    for (user, password) in [("expulsa", "senha de expulsa"), ("caio", "primeira senha")] {
        let answer = chat.client.settle("login", &json!({ "user": user, "password": password }));
        assert_eq!(answer.reason(), "wrong_password", "{user}: {answer:?}");
    }
}

#[track_caller]
fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}
