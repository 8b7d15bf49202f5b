//! `papo backup`, and what may be restored without a key.

use super::*;

#[test]
fn backups_are_verified_rotated_and_outlive_an_emptied_chat() {
    let [home, other, folder] = [(); 3].map(|()| tempfile::tempdir().expect("a directory"));
    let dir = text(folder.path());
    let files = || {
        let entries = fs::read_dir(dir).expect("a directory");
        let mut files: Vec<_> = entries.map(|entry| entry.expect("a file").path()).collect();
        files.sort();
        files
    };
    let refusal = |arguments: &[&str]| {
        let output = papo(arguments);
        assert_eq!(output.status.code(), Some(1), "{output:?}");
        String::from_utf8(output.stderr).expect("text")
    };
    let ancient = folder.path().join("chat-20200101T000000.000Z.jsonl");
    fs::write(&ancient, "{\"end\":1}\n").expect("written");
    fs::write(folder.path().join("notes.txt"), "").expect("written");
    assert!(refusal(&["backup", dir, "--check-age=26h"]).contains("minutes old"));

    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let [ana, bia] =
        ["ana", "bia"].map(|user| chat.ask("login", &json!({"user": user})).data["session"].clone());
    let sent = chat.ask("message", &json!({"session": bia, "dst": "ana", "message": "engano"}));
    assert!(chat.ask("delete", &json!({"session": bia, "target": sent.data["index"]})).is_ok());
    assert!(chat.ask("message", &json!({"session": ana, "dst": "bia", "message": "tchau"})).is_ok());
    assert!(chat.ask("forget", &json!({"session": bia})).is_ok());
    for _ in 0..3 {
        papo_says(&["backup", dir, "--keep=2", &chat.broker(), &chat.keys()]);
    }
    chat.stop();
    let kept = files();
    assert!(kept.len() == 3 && !ancient.exists() && kept[2].ends_with("notes.txt"), "{kept:?}");
    papo_says(&["backup", dir, "--check-age=26h"]);
    let latest = papo_says(&["backup", dir, "--latest"]);
    assert!(latest.contains("tchau") && !latest.contains("engano"), "{latest}");

    let mut chat = Local::new(&other, lowest_port(), &["--servidores=1"]);
    chat.start();
    assert!(
        refusal(&["backup", dir, "--keep=1", &chat.broker(), &chat.keys()]).contains("the chat is empty")
    );
    assert_eq!(files(), kept);
    fs::write(&kept[1], &latest[..latest.len() - 20]).expect("written");
    assert!(refusal(&["backup", dir, "--latest"]).contains("cut off"));
    assert!(refusal(&["import", text(&kept[1]), &chat.broker()]).contains("Nothing was imported"));

    // Nobody has a password, so this needs no key.
    let notes = papo_says(&["import", text(&kept[0]), &chat.broker()]);
    assert!(notes.contains("(`papo invite NAME`): ana\n"), "{notes}");
    for record in [
        json!({"service": "forget", "by": "ana"}),
        json!({"service": "remove", "by": "eva", "user": "ana"}),
        json!({"service": "delete", "user": "ana", "target": 3}),
        json!({"service": "password", "user": "ana", "hash": "$argon2id$x"}),
    ] {
        let answer = chat.ask("restore", &json!({"record": record, "request_id": record["service"]}));
        assert_eq!(answer.reason(), "denied", "{record}");
    }
    assert_eq!(chat.ask("users", &json!({})).data["users"], json!(["ana"]));
    chat.stop();
}
