//! `papo export --from-disk`.

use papo_kit::s3::S3;

use super::*;

const SAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../testing/releases/6275897/backup.jsonl.gz");

/// Imports the sample, and returns the chat's export once that no longer changes.
pub(super) fn fill(chat: &Local) -> String {
    papo_says(&["import", SAMPLE, "--no-retention", &chat.broker(), &chat.keys()]);
    until("the conversation of two deleted accounts is erased", PATIENCE, || {
        let exported = papo_says(&["export", "-", &chat.broker(), &chat.keys()]);
        (!exported.contains("entre dois que se foram")).then_some(exported)
    })
}

/// The name and the checksum of each file.
fn checksums(folder: &Path) -> String {
    let found = Command::new("find").arg(folder).args(["-type", "f", "-exec", "cksum", "{}", "+"]).output();
    String::from_utf8(found.expect("it runs").stdout).expect("text")
}

#[test]
fn the_disk_of_a_killed_servidor_gives_the_backup_of_the_running_chat() {
    let [home, other] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let exported = fill(&chat);
    let folder = chat.data.join("servidor-1");
    let rescue = ["export", "--from-disk", text(&folder)];
    let ends_with = |arguments: &[&str], code, words| {
        let output = papo(arguments);
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(code) && said.contains(words), "{}: {said}", output.status);
        String::from_utf8(output.stdout).expect("text")
    };
    ends_with(&rescue, 1, "Stop it first");
    ends_with(&["export", "--from-disk", text(&chat.data)], 64, text(&folder));
    ends_with(&["export", "--from-disk", text(&folder), text(&folder.join("new"))], 64, "elsewhere");

    // Otherwise papo would start the servidor again.
    chat.signal(Signal::STOP);
    let servidor = chat.pid("servidor-1").and_then(|pid| Pid::from_raw(pid.cast_signed())).expect("it runs");
    kill_process(servidor, Signal::KILL).expect("it is there");
    chat.signal(Signal::KILL);
    let lock = fs::File::open(folder.join("lock")).expect("it is there");
    until("the servidor is gone", PATIENCE, || lock.try_lock_shared().ok());
    let before = checksums(&folder);
    assert!(before.contains("log.db-wal"), "{before}");
    let rescued = ends_with(&rescue, 0, "may have been behind");
    assert_eq!(checksums(&folder), before);
    // The log may have grown by the audit trail's note of the export.
    let without_note = |text| {
        let mut line: Value = serde_json::from_str(text).expect("JSON");
        let mut records: Vec<Value> = serde_json::from_value(line["also"].take()).unwrap_or_default();
        records.retain(|record| record["action"] != "export");
        if line.get("end").is_some() {
            for total in ["end", "records", "checksum"] {
                line[total].take();
            }
        }
        // The checksums of files go on from that of the records.
        line["checksum"].take();
        (records, line)
    };
    assert!(rescued.lines().map(without_note).eq(exported.lines().map(without_note)));

    fs::remove_dir_all(folder.join("files")).expect("it has files");
    let backup = other.path().join("backup.jsonl");
    fs::write(&backup, ends_with(&rescue, 65, "These files are missing")).expect("written");
    let mut chat = Local::new(&other, lowest_port(), &["--servidores=1"]);
    chat.start();
    papo_says(&["import", text(&backup), &chat.broker(), &chat.keys()]);
    let restored = papo_says(&["export", "-", &chat.broker(), &chat.keys()]);
    assert_eq!(restored.matches("\"publish\"").count(), exported.matches("\"publish\"").count());
    chat.stop();
}

#[test]
fn files_in_a_bucket_are_saved_or_named() {
    let Some(server) = S3::start() else { return };
    let home = tempfile::tempdir().expect("a directory");
    let bucket = format!("--files-bucket={}", server.address("files"));
    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1", &bucket]);
    server.variables().iter().for_each(|(name, value)| chat.papo.set_variable(name, value));
    chat.start();
    fill(&chat);
    chat.stop();
    let folder = chat.data.join("servidor-1");
    for (flag, code, words) in
        [(Some(&bucket), 0, "with 9 files"), (None, 65, "--files-bucket was not given")]
    {
        let mut rescue = Command::new(env!("CARGO_BIN_EXE_papo"));
        rescue.args(["export", "--from-disk", text(&folder)]).args(flag).envs(server.variables());
        let output = rescue.output().expect("it runs");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(code) && said.contains(words), "{}: {said}", output.status);
    }
}
