//! Damage to a log is detected, whatever it is, and changes no file unless a salvage is asked for.

use std::fs;
use std::path::{Path, PathBuf};

use papo_fuzz::cases;
use papo_protocol::log::{DiskWrite, Entry, Vote};
use papo_store::{DiskErrorKind, OpenError, ReadError, Store, StoreEvent};
use proptest::prelude::*;
use tempfile::TempDir;

use crate::support::{self, Refused, append, copy, entry, open, open_again, scan, set_aside, start};

/// A log as a crash leaves it: partly in the database, partly in the WAL. It is long, because the WAL also has the thousand entries before
/// a cut, which hide any damage to their copies in the database.
struct Crashed {
    _all: TempDir,
    dir: PathBuf,
}

/// The size of a page in SQLite.
const PAGE: usize = 4096;

const FILES: [&str; 3] = ["log.db", "log.db-wal", "log.mark"];

/// The content that must be found, unless the log is refused.
#[derive(Debug, PartialEq)]
struct Content {
    entries: Vec<Entry>,
    vote: Vote,
    disk: papo_protocol::voters::DiskId,
    committed: u64,
}

fn crashed() -> Crashed {
    let all = tempfile::tempdir().unwrap();
    let (live, dir) = (all.path().join("live"), all.path().join("crashed"));
    open(&live).store(append(1, 0, 2000));
    let started = open(&live);
    for index in 2001..=2040 {
        started.store(append(1, index - 1, index));
    }
    started.store(DiskWrite::Vote(Vote { epoch: 2, candidate: "servidor-1".to_owned() }));
    started.store(DiskWrite::Append {
        after: 1990,
        entries: support::entries(2, 1991..=2050),
        committed: 1990,
    });
    copy(&live, &dir);
    for file in FILES {
        assert!(fs::metadata(dir.join(file)).unwrap().len() > 0, "{file}");
    }
    Crashed { _all: all, dir }
}

fn content(dir: &Path) -> Result<Content, Refused> {
    let store = open_again(dir)?;
    let mut entries = Vec::new();
    store.reader()?.scan(1, |entry| entries.push(entry))?;
    Ok(Content { entries, vote: store.vote().clone(), disk: store.disk(), committed: store.committed() })
}

/// Either the content is intact, even after more writes, or the damage is detected and no file was changed.
fn check(dir: &Path, expected: &Content) {
    let before = bytes(dir);
    match content(dir) {
        Err(refused) => {
            assert!(refused.is_corrupt(), "{refused:?}");
            assert!(bytes(dir) == before, "a damaged log was changed");
        }
        Ok(found) => {
            assert!(found == *expected, "what was read differs");
            write_on(dir, expected);
        }
    }
}

fn write_on(dir: &Path, expected: &Content) {
    let started = open(dir);
    let id = started.submit(append(3, 2020, 2300));
    match started.event() {
        StoreEvent::Durable { up_to, .. } => assert_eq!(up_to, id),
        StoreEvent::Failed { kind: DiskErrorKind::Corrupt, .. } => return,
        event => panic!("{event:?}"),
    }
    drop(started);
    match scan(dir) {
        Err(refused) => assert!(refused.is_corrupt(), "{refused:?}"),
        Ok(found) => {
            assert!(found[..2020] == expected.entries[..2020], "what was there differs");
            assert!(
                found[2020..].iter().cloned().eq((2021..=2300).map(|index| entry(3, index))),
                "what was written differs"
            );
        }
    }
}

fn bytes(dir: &Path) -> Vec<Option<Vec<u8>>> {
    ["log.db", "log.db-wal"].iter().map(|file| fs::read(dir.join(file)).ok()).collect()
}

fn flip(path: &Path, place: f64, bit: u8) {
    let mut bytes = fs::read(path).unwrap();
    let at = (bytes.len() as f64 * place) as usize;
    bytes[at] ^= 1 << bit;
    fs::write(path, bytes).unwrap();
}

#[test]
fn flipped_bits_never_change_the_entries_read() {
    let crashed = crashed();
    let expected = content(&crashed.dir).unwrap();
    assert_eq!(expected.entries.len(), 2050);
    let flips = prop::collection::vec((0..FILES.len(), 0.0..1.0, 0_u8..8), 1..4);
    proptest!(cases(150), |(flips in flips)| {
        let copied = tempfile::tempdir().unwrap();
        copy(&crashed.dir, copied.path());
        for (file, place, bit) in flips {
            flip(&copied.path().join(FILES[file]), place, bit);
        }
        check(copied.path(), &expected);
    });
}

#[test]
fn flipped_bits_in_critical_pages_never_change_the_entries_read() {
    let crashed = crashed();
    let expected = content(&crashed.dir).unwrap();
    // The header of the database and of its first page, and the headers of the WAL and of its first frame.
    let parts = [("log.db", 0..60), ("log.db", 60..120), ("log.db-wal", 0..56), ("log.mark", 0..12)];
    let flip = |file: &str, at: usize| {
        let copied = tempfile::tempdir().unwrap();
        copy(&crashed.dir, copied.path());
        let path = copied.path().join(file);
        let mut bytes = fs::read(&path).unwrap();
        // One bit of each byte, in turn: all bits would take minutes.
        bytes[at] ^= 1 << (at % 8);
        fs::write(&path, bytes).unwrap();
        check(copied.path(), &expected);
    };
    std::thread::scope(|scope| {
        for (file, places) in parts {
            scope.spawn(move || places.for_each(|at| flip(file, at)));
        }
    });
}

#[test]
fn wrongly_freed_pages_are_detected_before_they_are_overwritten() {
    let dir = tempfile::tempdir().unwrap();
    open(dir.path()).store(append(1, 0, 3000));
    open(dir.path()).store(append(1, 350, 350));
    let log = fs::read(dir.path().join("log.db")).unwrap();
    // The page that lists free pages, and how many it lists (SQLite's file format, sections 1.3 and 1.5).
    let number = |at: usize| u32::from_be_bytes(log[at..at + 4].try_into().unwrap()) as usize;
    let list = (number(32) - 1) * PAGE;
    let length = number(list + 4);
    assert!(length > 20);
    for page in 2..u32::try_from(log.len() / PAGE).unwrap() {
        let copied = tempfile::tempdir().unwrap();
        copy(dir.path(), copied.path());
        let mut log = log.clone();
        for listed in 0..length {
            let at = list + 8 + listed * 4;
            log[at..at + 4].copy_from_slice(&page.to_be_bytes());
        }
        fs::write(copied.path().join("log.db"), log).unwrap();
        let refused = Store::open(copied.path());
        assert!(matches!(refused, Err(OpenError::Corrupt { .. })), "page {page}: {refused:?}");
    }
}

#[test]
fn a_removed_entry_is_detected() {
    for index in [1, 1500, 2000] {
        let crashed = crashed();
        let log = rusqlite::Connection::open(crashed.dir.join("log.db")).unwrap();
        log.execute("DELETE FROM log WHERE idx = ?1", [index]).unwrap();
        drop(log);
        assert!(scan(&crashed.dir).unwrap_err().is_corrupt(), "entry {index}");
        let store = open_again(&crashed.dir).unwrap();
        let read = store.reader().unwrap().read(index, 1, usize::MAX);
        assert!(matches!(read, Err(ReadError::DamagedEntry { index: at, .. }) if at == index), "{read:?}");
    }
}

#[test]
fn a_truncated_log_is_refused() {
    let crashed = crashed();
    let expected = content(&crashed.dir).unwrap();
    proptest!(cases(60), |(file in 0..FILES.len(), place in 0.0..1.0)| {
        let copied = tempfile::tempdir().unwrap();
        copy(&crashed.dir, copied.path());
        let path = copied.path().join(FILES[file]);
        let length = (fs::metadata(&path).unwrap().len() as f64 * place) as u64;
        fs::OpenOptions::new().write(true).open(&path).unwrap().set_len(length).unwrap();
        check(copied.path(), &expected);
    });
}

#[test]
fn a_truncated_or_missing_wal_is_detected() {
    let crashed = crashed();
    let wal = crashed.dir.join("log.db-wal");
    let length = fs::metadata(&wal).unwrap().len();
    for keep in [length - 1, length / 2, 32, 0] {
        let copied = tempfile::tempdir().unwrap();
        copy(&crashed.dir, copied.path());
        fs::OpenOptions::new()
            .write(true)
            .open(copied.path().join("log.db-wal"))
            .unwrap()
            .set_len(keep)
            .unwrap();
        assert!(scan(copied.path()).unwrap_err().is_corrupt(), "{keep} of {length} bytes");
    }
    fs::remove_file(wal).unwrap();
    assert!(scan(&crashed.dir).unwrap_err().is_corrupt());
}

#[test]
fn a_wal_without_its_database_is_no_new_disk() {
    let crashed = crashed();
    fs::remove_file(crashed.dir.join("log.db")).unwrap();
    assert!(matches!(Store::open(&crashed.dir), Err(OpenError::Corrupt { .. })));
}

#[test]
fn a_file_that_is_no_log_is_refused_and_unchanged() {
    for content in [&b""[..], b"x", &[0; 4096], b"users.json", &[b'S'; 100_000]] {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("log.db");
        fs::write(&path, content).unwrap();
        let error = Store::open(dir.path()).unwrap_err();
        assert!(matches!(error, OpenError::Corrupt { .. }), "{error}");
        assert!(error.to_string().contains("papo disk set-aside --data"), "{error}");
        assert_eq!(fs::read(&path).unwrap(), content);
        set_aside(dir.path()).unwrap();
        assert!(open_again(dir.path()).unwrap().is_new());
    }
}

#[test]
fn another_programs_database_is_refused() {
    let dir = tempfile::tempdir().unwrap();
    let other = rusqlite::Connection::open(dir.path().join("log.db")).unwrap();
    other
        .execute_batch(
            "PRAGMA journal_mode = wal; CREATE TABLE log (idx); CREATE TABLE meta (key, value, crc)",
        )
        .unwrap();
    drop(other);
    assert!(matches!(Store::open(dir.path()), Err(OpenError::Corrupt { .. })));
}

#[test]
fn an_interrupted_creation_is_started_again() {
    let dir = tempfile::tempdir().unwrap();
    fs::write(dir.path().join("log.db.new"), b"SQLite form").unwrap();
    fs::write(dir.path().join("log.db.new-wal"), b"half").unwrap();
    assert!(Store::open(dir.path()).unwrap().is_new());
    assert!(!dir.path().join("log.db.new").exists());
}

#[test]
fn a_log_without_its_mark_is_opened() {
    let crashed = crashed();
    fs::remove_file(crashed.dir.join("log.mark")).unwrap();
    assert_eq!(scan(&crashed.dir).unwrap().len(), 2050);
    assert!(crashed.dir.join("log.mark").exists(), "and gets a new one");
}

#[test]
fn damage_found_at_run_time_is_reported_and_stops_nothing() {
    let crashed = crashed();
    // The content of a row, which nothing checks before it is read, and copies that SQLite left in unused space.
    let path = crashed.dir.join("log.db");
    let mut bytes = fs::read(&path).unwrap();
    let needle = b"message 17 of epoch 1";
    for at in 0..bytes.len() - needle.len() {
        if bytes[at..].starts_with(needle) {
            bytes[at] ^= 1;
        }
    }
    fs::write(&path, bytes).unwrap();
    let started = start(Store::open(&crashed.dir).unwrap());
    let before = support::ask(|reply| started.running.reader.read(10, 20, usize::MAX, reply)).unwrap();
    assert!(before.into_iter().eq((10..17).map(|index| entry(1, index))));
    let read = support::ask(|reply| started.running.reader.read(17, 20, usize::MAX, reply));
    assert!(matches!(read, Err(ReadError::DamagedEntry { index: 17, .. })), "{read:?}");
    assert!(matches!(started.event(), StoreEvent::Damaged { index: 17, .. }));

    let sound = support::ask(|reply| started.running.reader.read(20, 5, usize::MAX, reply)).unwrap();
    assert_eq!(sound[0], entry(1, 20));
    started.store(append(3, 2050, 2051));
}
