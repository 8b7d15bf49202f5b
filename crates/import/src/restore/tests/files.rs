//! Backups with files.

use std::fs;
use std::io::Cursor;

use flate2::Compression;
use flate2::write::GzEncoder;
use papo_chat::files;
use papo_protocol::log::Payload;
use papo_protocol::operation::StartUpload;
use papo_protocol::{CHUNK_BYTES, FileId, FileUpkeep, Refusal};

use super::*;
use crate::backup::overlap::Loss;
use crate::backup::{Overlap, read, verify};
use crate::input::spool::Spool;

const PARTIAL: &Scope = &Scope { channel: Vec::new(), partial: true, no_files: false, no_retention: false };
const NO_FILES: &Scope = &Scope { channel: Vec::new(), partial: false, no_files: true, no_retention: false };

fn upload(chat: &mut MemoryChat, user: &str, name: &str, size: usize) -> FileId {
    let bytes: Vec<u8> = (size..2 * size).map(|at| (at % 251) as u8).collect();
    chat.upload(user, name, &bytes, true).expect("it is stored")
}

/// Five files: a private one of this size with its thumbnail, two in a public message, and a profile picture.
pub(super) fn team_with_files(size: usize) -> MemoryChat {
    let mut chat = team();
    // Backups are compared by the times of their messages.
    chat.time = chat.time.plus(std::time::Duration::from_secs(1));
    let thumbnail = Some(upload(&mut chat, "caio", "mini", 10));
    let start = StartUpload { thumbnail, ..StartUpload::new("planta.pdf", Some(size as u64)) };
    let started = chat.write("caio", true, start.into()).expect("it is started");
    let plan = files::file_started_at(&chat.state, started);
    let bytes: Vec<u8> = (0..size).map(|at| (at % 251) as u8).collect();
    for (offset, chunk) in (0..).step_by(CHUNK_BYTES).zip(bytes.chunks(CHUNK_BYTES)) {
        chat.store("caio", plan, offset, chunk);
    }
    chat.must("caio", "publish", json!({"channel": "cofre", "files": [plan]}));
    let files = [upload(&mut chat, "ana", "../vazio \"ç\"", 0), upload(&mut chat, "ana", "ata", 30)];
    chat.must("ana", "publish", json!({"channel": "geral", "message": "veja", "files": files}));
    for size in [40, 50] {
        let file = upload(&mut chat, "bia", "eu", size);
        chat.must("bia", "avatar", json!({"file": file}));
    }
    chat
}

fn lines_of(chat: &mut MemoryChat) -> Vec<String> {
    String::from_utf8(exported(chat)).expect("text").split_inclusive('\n').map(str::to_owned).collect()
}

fn first_with(lines: &[String], text: &str) -> usize {
    lines.iter().position(|line| line.contains(text)).expect(text)
}

fn pipe(bytes: impl Into<Vec<u8>>, file: Option<fs::File>) -> Source {
    Stored::pipe(Spool::with(Cursor::new(bytes.into()), file)).into()
}

fn files(chat: &MemoryChat) -> u64 {
    chat.state.files.file_usage().files
}

fn delete_private_message(chat: &mut MemoryChat) {
    let message = chat.messages()[1];
    chat.must("caio", "delete", json!({"target": message}));
}

#[test]
fn a_removed_file_is_in_no_later_backup_and_no_earlier_one_brings_it_back() {
    let (mut chat, mut restored) = (team_with_files(20), MemoryChat::new());
    let earlier = stream(exported(&mut chat));
    import(&mut restored, &earlier).expect("it is restored");
    let target = chat.messages()[1];
    let file = chat.record(target).and_then(|it| Some(it.files().next()?.id));
    chat.must("caio", "detach", json!({"target": target, "file": file}));
    assert!(!lines_of(&mut chat).concat().contains("planta.pdf"));
    let later = stream(exported(&mut chat));
    for restored in [&mut restored, &mut MemoryChat::new()] {
        import(restored, &later).expect("it is restored");
        import(restored, &earlier).expect("it adds nothing");
        assert_same(restored, &chat);
        assert_eq!(files(restored), 3);
    }
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    chat.purge();
    assert!(import(&mut chat, &earlier).expect("it returns").contains("is back"));
    assert_eq!(files(&chat), 3);
}

#[test]
fn every_form_of_a_backup_carries_the_files() {
    let mut original = team_with_files(CHUNK_BYTES + 1);
    let (whole, dir) = (exported(&mut original), tempfile::tempdir().expect("a directory"));
    backup::directory(&mut original, dir.path(), true).expect("it is exported");
    let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
    gzip.write_all(&whole).expect("there is room");
    let windows = format!("\u{feff}{}", String::from_utf8_lossy(&whole)).replace('\n', "\r\n");
    let seen = original.observe();
    for source in [
        Source::Directory(dir.path().to_owned()),
        stream(windows.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>()),
        pipe(gzip.finish().expect("there is room"), None),
        pipe(whole, tempfile::tempfile().ok()),
    ] {
        let mut restored = MemoryChat::new();
        let notes = import(&mut restored, &source).expect("it is restored");
        assert_eq!(notes, "files: 5 taken (0.3 MiB), 0 there already, 0 left out");
        assert_shows(&restored, &seen);
    }
}

#[test]
fn an_import_goes_on_from_wherever_it_has_stopped() {
    let mut original = team_with_files(CHUNK_BYTES + 1);
    let (backup, seen) = (stream(exported(&mut original)), original.observe());
    let mut uninterrupted = MemoryChat::new();
    import(&mut uninterrupted, &backup).expect("it is restored");
    let requests = usize::MAX - uninterrupted.answers_left;
    // The last requests are those of the messages with files, and of the pictures.
    for (answers, has_expired) in (requests - 20..requests).zip([false, false, true].into_iter().cycle()) {
        let mut restored = MemoryChat::new();
        restored.answers_left = answers;
        import(&mut restored, &backup).expect_err("it is interrupted");
        restored.answers_left = usize::MAX;
        if has_expired {
            let later = restored.time.shifted(1);
            restored
                .append(None, false, None, Payload::Files(FileUpkeep::Expire(later)))
                .expect("it is applied");
        }
        import(&mut restored, &backup).expect("it continues");
        assert_shows(&restored, &seen);
        assert_eq!(restored.state.files.file_usage(), original.state.files.file_usage());
        let chunks = |chat: &MemoryChat| chat.tables.log.iter().filter(|it| it.chunk().is_some()).count();
        let is_same = chunks(&restored) == chunks(&uninterrupted);
        assert!(is_same || has_expired, "something was sent twice after {answers} answers");
    }
}

#[test]
fn missing_and_damaged_bytes_are_found_before_anything_is_written() {
    let lines = lines_of(&mut team_with_files(CHUNK_BYTES + 1));
    let (first, plan) = (first_with(&lines, "\"number\":1"), first_with(&lines, "\"number\":2"));
    let without =
        |range: std::ops::Range<usize>| [&lines[..range.start], &lines[range.end..]].concat().concat();
    let (whole, all) = (lines.concat(), lines.len());
    let unannounced = lines[..first].concat().replace("file_bytes", "other");
    for (backup, cause) in [
        (without(first..all), "cut off in its files"),
        (without(plan + 2..all), "cut off in its files, at number 2"),
        (without(all - 1..all), "cut off in its files, at number 5"),
        (without(plan + 1..plan + 2), "checksum does not match"),
        (without(plan + 2..plan + 3), "lacks bytes"),
        (without(plan..plan + 3), "files before it are missing"),
        (without(all - 3..all - 1), "files before it are missing"),
        (whole.replacen("AAECAwQF", "AAECAwQG", 1), "checksum does not match"),
        (whole.replace("\"name\":\"mini\"", "\"name\":\"maxi\""), "checksum does not match"),
        (whole.repeat(2), "each backup by itself"),
        (unannounced, "its checksum does not match"),
    ] {
        let mut chat = MemoryChat::new();
        let error = import(&mut chat, &stream(&backup)).expect_err(cause);
        assert!(error.contains(cause), "{cause}: {error}");
        assert_eq!(chat.state.last_applied(), 1);
        assert_eq!(verify(&stream(backup)).expect("it is readable").damage.join("\n"), error);
    }
}

#[test]
fn a_directory_has_the_files_of_its_own_export() {
    let (mut chat, [dir, other]) =
        (team_with_files(20), [(); 2].map(|()| tempfile::tempdir().expect("a directory")));
    let damage =
        || verify(&Source::Directory(dir.path().to_owned())).expect("it is readable").damage.concat();
    let path = dir.path().join(backup::FILES);
    backup::directory(&mut chat, other.path(), true).expect("it is exported");
    delete_private_message(&mut chat);
    backup::directory(&mut chat, dir.path(), true).expect("it is exported");
    assert!(!fs::read_to_string(&path).expect("it is there").contains("planta"));
    fs::remove_file(&path).expect("it is there");
    assert!(damage().contains("files.jsonl is missing"));
    fs::copy(other.path().join(backup::FILES), &path).expect("it is there");
    assert!(damage().contains("the checksum of all files"));
    backup::directory(&mut chat, dir.path(), false).expect("it is exported");
    assert!(!path.exists() && damage().is_empty());
}

#[test]
fn a_partial_restore_leaves_out_only_the_damaged_file() {
    let mut lines = lines_of(&mut team_with_files(CHUNK_BYTES + 1));
    let last_chunk = first_with(&lines, "\"number\":2") + 2;
    lines[last_chunk] = lines[last_chunk].replace("\"data\":\"", "\"data\":\"AAAA");
    let mut restored = MemoryChat::new();
    let notes = import_with(&mut restored, &stream(lines.concat()), PARTIAL).expect("it is restored");
    assert!(notes.contains("3 taken") && notes.contains("1 left out"), "{notes}");
    assert_eq!((files(&restored), restored.messages().len()), (3, 3));
}

#[test]
fn files_that_cannot_be_kept_are_checked_as_they_arrive() {
    let mut original = team_with_files(2 * CHUNK_BYTES + 1);
    let lines = lines_of(&mut original);
    let import_once = |chat: &mut MemoryChat, backup: String| {
        let source = pipe(backup, None);
        let mut inspection = read::inspect(&source).expect("it is readable");
        inspection.check_files(&source, 1000).expect("it is readable");
        assert!(inspection.has_unchecked_files && inspection.damage.is_empty());
        let tallies = [("backup", Tally::default())].into();
        let notes = take_all(chat, &source, &inspection, &Scope::default(), &tallies);
        let Source::Stream(_, stored) = source else { unreachable!() };
        assert!(std::io::copy(&mut stored.bytes(), &mut std::io::sink()).is_err(), "it was kept");
        notes.map_err(|failure| failure.to_string())
    };
    let (mut damaged, mut restored) = (lines.clone(), MemoryChat::new());
    let second_chunk = first_with(&lines, "\"number\":2") + 2;
    damaged[second_chunk] = lines[second_chunk].replacen("AAECAwQF", "AAECAwQG", 1);
    let error = import_once(&mut restored, damaged.concat()).expect_err("it is damaged");
    assert!(error.contains("has stopped here"), "{error}");
    import_once(&mut restored, lines.concat()).expect("it continues");
    assert_same(&restored, &original);
}

#[test]
fn a_file_that_is_deleted_during_the_export_is_left_out() {
    for reads in 0..5 {
        let (mut original, mut restored) = (team_with_files(CHUNK_BYTES + 1), MemoryChat::new());
        original.during_downloads = Some((reads, delete_private_message));
        let backup = stream(exported(&mut original));
        let notes = import(&mut restored, &backup).expect("it is whole");
        assert_eq!(files(&restored), 3, "after {reads} reads: {notes}");
        // Its message is left with neither text nor file.
        let mut again = MemoryChat::new();
        import(&mut again, &stream(exported(&mut restored))).expect("it is restored");
        assert_same(&again, &restored);
    }
}

#[test]
fn deleted_files_do_not_come_back() {
    let mut original = team_with_files(20);
    let (older, mut restored) = (stream(exported(&mut original)), MemoryChat::new());
    import(&mut restored, &older).expect("it is restored");
    let mut follower = restored.clone();
    for chat in [&mut original, &mut restored] {
        delete_private_message(chat);
        chat.must("bia", "avatar", json!({}));
        chat.forget_requests();
        assert!(import(chat, &older).expect("it is imported").contains("files: 0 taken"));
        assert_eq!(files(chat), 2);
    }
    let newer = lines_of(&mut original).concat();
    assert!(!newer.contains("planta") && !newer.contains("mini"), "{newer}");
    import(&mut follower, &stream(newer)).expect("it is imported");
    assert_eq!(files(&follower), 2);

    // Those of a deleted channel return with it, although the chat still remembers their first import.
    let mut recent = MemoryChat::new();
    import(&mut recent, &older).expect("it is restored");
    recent.must("bia", "delete_channel", json!({"channel": "cofre"}));
    recent.purge();
    import(&mut recent, &older).expect("it is imported");
    assert_eq!(files(&recent), 5);
}

#[test]
fn files_can_be_left_out_and_the_guard_notices_a_chat_that_lacks_them() {
    let mut original = team_with_files(20);
    let mut without = Vec::new();
    backup::stream(&mut original, &mut without, false, papo_service::Failure::failed)
        .expect("it is exported");
    let (with, without) = (stream(exported(&mut original)), stream(without));
    let lost = |chat: &mut MemoryChat, last: &Source| {
        let Source::Stream(_, last) = last else { unreachable!() };
        let mut overlap = Overlap::with(last.clone().into()).expect("it is read");
        crate::chat::each_record(chat, crate::chat::Pages::new(0, 0), "reading", |record, provenance| {
            overlap.see(record, provenance);
            Ok(())
        })
        .expect("it is read");
        let (records, with_files) = overlap.missing().expect("it is read");
        assert_eq!(records.missing, 0);
        with_files
    };
    for (backup, scope) in [(&with, NO_FILES), (&without, &Scope::default())] {
        let mut restored = MemoryChat::new();
        assert!(import_with(&mut restored, backup, scope).expect("it is restored").contains("3 left out"));
        assert_eq!((files(&restored), restored.messages().len()), (0, 3));
        assert_eq!(lost(&mut restored, &with), Loss { missing: 2, total: 2, is_estimate: false });
        assert_eq!(lost(&mut restored, &without), Loss::default());
    }
    let mut damaged = original.clone();
    let sent: Vec<_> =
        original.records().flat_map(|record| backup::downloads::files_in(&record.operation)).collect();
    damaged.unreadable.extend(sent.iter().map(|file| (*file, Refusal::FileLost)));
    let lacking = stream(exported(&mut damaged));
    let mut restored = MemoryChat::new();
    import(&mut restored, &lacking).expect("it is restored");
    for (chat, last) in [(&mut damaged, &with), (&mut restored, &lacking)] {
        for file in &sent {
            chat.append(None, false, None, Payload::Files(FileUpkeep::Delete(*file))).expect("it is applied");
        }
        assert_eq!((files(chat), lost(chat, last).missing), (0, 0), "deleting lost files stops the backups");
    }
    delete_private_message(&mut original);
    assert_eq!(lost(&mut original, &with), Loss { missing: 0, total: 2, is_estimate: false });
}

proptest! {
    #![proptest_config(papo_fuzz::cases(96))]

    #[test]
    fn corrupted_files_are_refused_and_never_restored_with_other_bytes(corruptions in corruptions()) {
        let mut original = team_with_files(20);
        let lines = lines_of(&mut original);
        let (records, rest) = lines.split_at(first_with(&lines, "\"number\":1"));
        let rest = corrupted(rest.concat().as_bytes(), lines.concat().as_bytes(), &corruptions);
        let (backup, mut restored) = (stream([records.concat().into_bytes(), rest].concat()), MemoryChat::new());
        if import(&mut restored, &backup).is_ok() {
            assert_eq!(restored.files(), original.files());
        } else {
            assert_eq!(restored.state.last_applied(), 1, "nothing is written");
            import_with(&mut restored, &backup, PARTIAL).expect("the records are whole");
            let all = original.files();
            assert!(restored.files().iter().all(|file| all.contains(file)));
        }
    }
}
