//! `papo backup`, and what may be restored without a key.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::sync::mpsc;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::*;

fn frozen(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/2ec15c8").join(name)
}

/// Returns the errors of a command that must fail.
fn refusal(arguments: &[&str]) -> String {
    let output = papo(arguments);
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    String::from_utf8(output.stderr).expect("text")
}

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
    let ancient = folder.path().join("chat-20200101T000000.000Z.jsonl");
    fs::write(&ancient, "{\"end\":1}\n").expect("written");
    fs::write(folder.path().join("notes.txt"), "").expect("written");
    assert!(refusal(&["backup", dir, "--check-age=26h"]).contains("minutes old"));
    let future = folder.path().join("chat-22000101T000000.000Z.jsonl");
    fs::rename(&ancient, &future).expect("renamed");
    assert!(refusal(&["backup", dir, "--check-age=26h"]).contains("dated in the future"));
    fs::write(&ancient, papo_says(&["backup", dir, "--latest"])).expect("written");

    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let [ana, bia] =
        ["ana", "bia"].map(|user| chat.settle("login", &json!({"user": user})).data["session"].clone());
    let sent = chat.settle("message", &json!({"session": bia, "dst": "ana", "message": "engano"}));
    assert!(chat.settle("delete", &json!({"session": bia, "target": sent.data["index"]})).is_ok());
    assert!(chat.settle("message", &json!({"session": ana, "dst": "bia", "message": "tchau"})).is_ok());
    assert!(chat.settle("forget", &json!({"session": bia})).is_ok());
    for _ in 0..3 {
        papo_says(&["backup", dir, "--keep=2", &chat.broker(), &chat.keys()]);
    }
    chat.stop();
    let kept = files();
    assert!(
        kept.len() == 3 && !ancient.exists() && !future.exists() && kept[2].ends_with("notes.txt"),
        "{kept:?}"
    );
    papo_says(&["backup", dir, "--check-age=26h"]);
    let latest = papo_says(&["backup", dir, "--latest"]);
    assert!(latest.contains("tchau") && !latest.contains("engano"), "{latest}");

    let mut chat = Local::new(&other, lowest_port(), &["--servidores=1"]);
    chat.start();
    let back_up = ["backup", dir, "--keep=1", &chat.broker(), &chat.keys()];
    assert!(refusal(&back_up).contains("the chat lacks 4 of the 4"));
    assert_eq!(files(), kept);
    fs::write(&kept[1], &latest[..latest.len() - 20]).expect("written");
    assert!(refusal(&["backup", dir, "--latest"]).contains("cut off"));
    assert!(refusal(&["import", text(&kept[1]), &chat.broker()]).contains("Nothing was imported"));

    let notes = papo_says(&["import", text(&kept[0]), &chat.broker(), &chat.keys()]);
    assert!(notes.contains("(`papo invite NAME`): ana\n"), "{notes}");
    for record in [
        json!({"service": "forget", "by": "ana"}),
        json!({"service": "remove", "by": "eva", "user": "ana"}),
        json!({"service": "delete", "user": "ana", "target": 3}),
        json!({"service": "password", "user": "ana", "hash": "$argon2id$x"}),
    ] {
        let answer = chat.settle("restore", &json!({"record": record, "request_id": record["service"]}));
        assert_eq!(answer.reason(), "denied", "{record}");
    }
    assert_eq!(chat.settle("users", &json!({})).data["users"], json!(["ana"]));
    // The restored chat is the one of the backups.
    papo_says(&back_up);
    chat.stop();
}

#[test]
fn a_deleted_channel_stops_no_backup_but_lost_messages_and_another_chat_do() {
    let [home, other, folder] = [(); 3].map(|()| tempfile::tempdir().expect("a directory"));
    let dir = text(folder.path());
    let start = |home| {
        let mut chat = Local::new(home, lowest_port(), &["--servidores=1"]);
        chat.start();
        chat
    };
    let talk = |chat: &Local, channel: &str| {
        let session = &chat.settle("login", &json!({"user": channel})).data["session"];
        assert!(chat.settle("channel", &json!({"session": session, "channel": channel})).is_ok());
        let message = json!({"session": session, "channel": channel, "message": "oi"});
        (0..6).for_each(|_| assert!(chat.settle("publish", &message).is_ok()));
        json!({"session": session, "channel": channel})
    };
    let mut chat = start(&home);
    let back_up = ["backup", dir, "--keep=1", &chat.broker(), &chat.keys()];
    let channel = talk(&chat, "geral");
    papo_says(&back_up);
    assert!(chat.settle("delete_channel", &channel).is_ok());
    papo_says(&back_up);
    let early = home.path().join("early.jsonl");
    fs::write(&early, papo_says(&["backup", dir, "--latest"])).expect("written");
    talk(&chat, "cozinha");
    papo_says(&back_up);
    chat.stop();

    let mut chat = start(&other);
    let back_up = ["backup", dir, "--keep=1", &chat.broker(), &chat.keys()];
    for channel in ["cozinha", "sala"] {
        talk(&chat, channel);
    }
    assert!(refusal(&back_up).contains("lacks 8 of the 8"));
    papo_says(&["import", text(&early), &chat.broker(), &chat.keys()]);
    assert!(refusal(&back_up).contains("lacks 7 of the 8"));
    let moved = Command::new("sh").args(["-c", "mkdir before && mv chat-* before"]).current_dir(dir).status();
    assert!(moved.expect("it runs").success());
    papo_says(&back_up);
    chat.stop();
}

#[test]
fn a_backup_without_an_end_line_is_not_called_whole_and_needs_its_files() {
    let files = ["users.json", "channels.json", "messages.jsonl"];
    let said = papo_says(&["import", "--check", text(&frozen("backup"))]);
    assert!(said.contains("completeness cannot be checked") && !said.contains("whole"), "{said}");
    assert!(papo_says(&["import", "--check", text(&frozen("backup.jsonl"))]).contains("is whole"));
    for missing in files {
        let dir = tempfile::tempdir().expect("a directory");
        for file in files.into_iter().filter(|file| *file != missing) {
            fs::copy(frozen("backup").join(file), dir.path().join(file)).expect("copied");
        }
        let told = refusal(&["import", text(dir.path())]);
        assert!(told.contains(&format!("{missing} is missing\nNothing was imported")), "{told}");
    }
    let course = tempfile::tempdir().expect("a directory");
    fs::write(course.path().join("users.json"), r#"["ana"]"#).expect("written");
    papo_says(&["import", "--check", text(course.path())]);
}

#[test]
fn a_pipe_is_read_like_a_file_and_other_archives_are_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("backup");
    let check = |bytes: &[u8]| {
        fs::write(&path, bytes).expect("written");
        let mut piped = Command::new(env!("CARGO_BIN_EXE_papo"));
        let piped = piped.args(["import", "--check", "-"]).stdin(fs::File::open(&path).expect("a file"));
        let piped = String::from_utf8(piped.output().expect("it runs").stderr).expect("text");
        let told = refusal(&["import", "--check", text(&path)]);
        assert_eq!(piped.replace("standard input", "backup"), told);
        told
    };
    let gzip = |bytes: &[u8]| {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("compressed")
    };
    let whole = gzip(&fs::read(frozen("backup.jsonl")).expect("a file"));
    let told = check(&whole[..whole.len() / 2]);
    assert!(told.contains("cut off after") && !told.contains("after 0 records"), "{told}");

    let mut zip = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    zip.start_file("backup.jsonl", zip::write::SimpleFileOptions::default()).expect("it is in memory");
    zip.write_all(b"{}").expect("it is in memory");
    let zip = zip.finish().expect("it is in memory").into_inner();
    assert!(check(&zip[..6]).contains("the zip is cut short"));

    let tar = fs::read(frozen("disks.tar.gz")).expect("a file");
    for (name, bytes) in
        [("xz", &b"\xfd7zXZ\0\0\x04"[..]), ("zip", &zip), ("zstd", b"\x28\xb5\x2f\xfd\x24"), ("tar", &tar)]
    {
        assert!(check(bytes).contains(&format!("packed with {name}: unpack it first")), "{name}");
    }
}

#[test]
fn an_empty_input_is_called_empty() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("export.jsonl");
    let zip = |names: &[&str]| {
        let mut zip = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
        for name in names {
            zip.start_file(name, zip::write::SimpleFileOptions::default()).expect("it is in memory");
        }
        zip.finish().expect("it is in memory").into_inner()
    };
    let gzip = GzEncoder::new(Vec::new(), Compression::default()).finish().expect("compressed");
    for bytes in [&b""[..], b"\xef\xbb\xbf \r\n", b"\xff\xfe\n\0", &gzip, &zip(&[]), &zip(&["export.jsonl"])]
    {
        fs::write(&path, bytes).expect("written");
        let told = refusal(&["import", "--check", text(&path)]);
        assert!(told.contains("export.jsonl is empty"), "{bytes:?}: {told}");
    }
    assert!(refusal(&["import", "--check", "-"]).contains("standard input is empty"));
}

#[test]
fn a_long_step_shows_its_progress_without_a_terminal_and_only_on_standard_error() {
    let mut check = Command::new(env!("CARGO_BIN_EXE_papo"));
    check
        .args(["import", "--check", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut check = check.spawn().expect("it starts");
    let (mut input, errors) = (check.stdin.take().expect("a pipe"), check.stderr.take().expect("a pipe"));
    let (send, lines) = mpsc::channel();
    std::thread::spawn(move || {
        BufReader::new(errors).lines().map_while(Result::ok).try_for_each(|line| send.send(line))
    });
    let (records, mut sent) =
        ("{\"user\":\"ana\",\"channel\":\"geral\",\"message\":\"oi\"}\n".repeat(1000), 0);
    let line = until("progress is shown", PATIENCE, || {
        input.write_all(records.as_bytes()).expect("it reads");
        sent += 1000;
        lines.try_recv().ok()
    });
    assert!(line.starts_with("checking: ") && line.ends_with(" a second"), "{line:?}");
    input.write_all(b"{\"end\":1}\n").expect("it reads");
    drop(input);
    let output = check.wait_with_output().expect("it ends");
    assert_eq!(String::from_utf8_lossy(&output.stdout), format!("the backup is whole: {sent} records\n"));
}

#[test]
fn a_deleted_channel_comes_back_from_a_folder_of_backups_without_what_was_withdrawn() {
    let [home, folder] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let (dir, broker, keys) = (text(folder.path()), chat.broker(), chat.keys());
    let [ana, bia, caio] = ["ana", "bia", "caio"].map(|user| {
        chat.settle("login", &json!({"user": user, "password": "uma senha longa"})).data["session"].clone()
    });
    let must = |session: &Value, service: &str, mut keys: Value| {
        keys["session"] = session.clone();
        let answer = chat.settle(service, &keys);
        assert!(answer.is_ok(), "{service}: {:?}", answer.data);
        answer.data
    };
    must(&ana, "channel", json!({"channel": "geral"}));
    must(&ana, "channel", json!({"channel": "cofre", "private": true}));
    for user in ["bia", "caio"] {
        must(&ana, "invite", json!({"channel": "cofre", "user": user}));
        must(&ana, "hook", json!({"channel": "cofre", "name": format!("de {user}")}));
    }
    must(&caio, "publish", json!({"channel": "cofre", "message": "fica"}));
    let mistake = must(&ana, "publish", json!({"channel": "cofre", "message": "engano"}));
    papo_says(&["backup", dir, &broker, &keys]);
    let hooks = || must(&ana, "tokens", json!({"channel": "cofre"}))["tokens"].clone();
    must(&ana, "revoke_token", json!({"id": hooks()[0]["id"]}));
    must(&ana, "remove", json!({"channel": "cofre", "user": "bia"}));
    must(&ana, "delete", json!({"target": mistake["index"]}));
    must(&caio, "forget", json!({}));
    let kept = hooks();
    for channel in ["geral", "cofre"] {
        must(&ana, "delete_channel", json!({"channel": channel}));
    }

    let checked = papo(&["import", dir, "--check", "--channel=cofre"]);
    assert!(String::from_utf8_lossy(&checked.stdout).contains("\"cofre\": 2 messages"), "{checked:?}");
    assert!(String::from_utf8_lossy(&checked.stderr).contains("reaches up to 20"), "{checked:?}");
    assert!(papo_says(&["import", dir, "--channel=cofre", &broker, &keys]).contains("\"cofre\" is back"));
    let history = json!(must(&ana, "history", json!({"channel": "cofre"}))).to_string();
    assert!(history.contains("fica") && !history.contains("engano"), "{history}");
    assert_eq!(must(&ana, "about", json!({"channel": "cofre"}))["users"], json!(["ana"]));
    assert_eq!(chat.settle("channels", &json!({"session": bia})).data["channels"], json!([]));
    assert_eq!(chat.settle("users", &json!({"session": bia})).data["users"], json!(["ana", "bia"]));
    assert_eq!(hooks(), kept);

    let mut plain = Command::new(env!("CARGO_BIN_EXE_papo"));
    let plain =
        plain.args(["import", dir, &broker, &keys]).env("PAPO_CHANNEL", "cofre").output().expect("it runs");
    assert!(String::from_utf8_lossy(&plain.stdout).contains("\"geral\" is back"), "{plain:?}");
    chat.stop();
}

#[test]
fn a_name_that_was_registered_before_the_import_is_freed_as_the_refusal_says() {
    let home = tempfile::tempdir().expect("a directory");
    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let login = chat.settle("login", &json!({"user": "ana", "password": "uma senha longa"}));
    let backup = frozen("backup.jsonl");
    let import = ["import", text(&backup), &chat.broker(), &chat.keys()];
    assert!(refusal(&import).contains("/delete-account NAME"));
    assert!(chat.settle("forget", &json!({"session": login.data["session"]})).is_ok());
    papo_says(&import);
    chat.stop();
}
