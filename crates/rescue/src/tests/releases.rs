//! The disks that releases have written.

use std::io::Read;

use flate2::read::GzDecoder;

use super::*;

fn released(release: &str, file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases").join(release).join(file)
}

fn unzipped(release: &str, file: &str) -> impl Read {
    GzDecoder::new(fs::File::open(released(release, file)).expect("it is there"))
}

fn disks(release: &str) -> TempDir {
    let dir = tempfile::tempdir().expect("a directory");
    tar::Archive::new(unzipped(release, "disks.tar.gz")).unpack(&dir).expect("it is unpacked");
    dir
}

/// The texts of a backup's messages, and the bytes of its files.
fn substance(backup: &str) -> Vec<String> {
    let lines = backup.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).expect("JSON"));
    lines.filter_map(|line| Some(line.get("message").or(line.get("data"))?.to_string())).collect()
}

#[test]
fn each_disk_gives_the_messages_and_files_that_its_release_exported() {
    for release in ["2ec15c8", "6275897", "2a59ace", "f5c4fc9", "2339d91"] {
        let exported = fs::read_to_string(released(release, "backup.jsonl"))
            .or_else(|_| std::io::read_to_string(unzipped(release, "backup.jsonl.gz")))
            .expect("a backup");
        let disks = disks(release);
        for servidor in ["servidor-1", "servidor-3"] {
            let folder = disks.path().join(servidor);
            fs::write(folder.join("views.db"), "they are not needed").expect("written");
            let (backup, report) = rescue(&folder);
            assert!(report.is_complete() && report.deletions == 0, "{release} {servidor}: {report}");
            assert!(substance(&backup) == substance(&exported), "{release} {servidor}");
        }
    }
}

#[test]
fn a_disk_of_the_first_release_is_read_without_converting_it() {
    let disk = tempfile::tempdir().expect("a directory");
    for (path, bytes) in contents(&released("3e71388", "servidor-2")) {
        fs::write(disk.path().join(path.file_name().expect("a name")), bytes).expect("written");
    }
    let (backup, report) = rescue(disk.path());
    let exported = fs::read_to_string(released("3e71388", "backup/messages.jsonl")).expect("a backup");
    assert_eq!(substance(&backup), substance(&exported));
    assert_eq!((report.last, report.is_complete()), (31, true));

    spoil_checksum(disk.path(), 20);
    let (_, report) = rescue(disk.path());
    assert_eq!((report.last, report.is_complete()), (19, false));
}

#[test]
fn a_lost_or_damaged_file_costs_only_itself() {
    let disks = disks("f5c4fc9");
    let folder = disks.path().join("servidor-1");
    let whole = substance(&rescue(&folder).0);
    let chunks = contents(&folder.join("files"));
    let (chunk, bytes) = chunks.iter().min_by_key(|(_, bytes)| bytes.len()).expect("there are files");
    let check = |why| {
        let (backup, report) = rescue(&folder);
        assert_eq!(substance(&backup).len(), whole.len() - 1);
        assert!(!report.is_complete() && report.to_string().contains(why), "{report}");
    };
    fs::write(chunk, vec![0; bytes.len()]).expect("written");
    check("is not what was written");
    fs::remove_file(chunk).expect("removed");
    check("is missing");

    let folders = vec![folder.clone(), disks.path().join("servidor-3")];
    let (backup, report) = try_rescue(Plan { folders, ..plan(&folder) }, PATIENCE).expect("a backup");
    assert!(substance(&backup) == whole && report.is_complete(), "{report}");
}

#[test]
fn a_lost_end_is_noticed() {
    let disks = disks("f5c4fc9");
    let folder = disks.path().join("servidor-3");
    fs::remove_file(folder.join("log.db-wal")).expect("removed");
    let (_, report) = rescue(&folder);
    assert!(!report.is_complete() && report.to_string().contains("its WAL, was lost"), "{report}");
}

#[test]
fn withdrawals_after_the_damage_are_named_if_they_concern_the_backup() {
    let disks = disks("f5c4fc9");
    let folder = disks.path().join("servidor-1");
    spoil_checksum(&folder, 127);
    let report = rescue(&folder).1.to_string();
    assert!(report.contains("expulsa was deactivated") && !report.contains("message 135"), "{report}");
}
