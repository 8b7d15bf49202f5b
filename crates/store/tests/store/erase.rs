//! Erased texts are nowhere on the disk any more, however the process ends meanwhile.

use std::fs;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use papo_chat::ViewUpdate;
use papo_protocol::Timeline;
use papo_protocol::log::{DiskWrite, Entry, Epoch, ErasableData, Index};
use papo_store::{PageQuery, Store};
use rusqlite::Connection;

use crate::support::{Started, append, ask, copy, entry, open, salt, scan, sized_entry, start, wait_until};

/// One text fits into its row, and SQLite spreads the other over extra pages.
const ERASED: [Index; 2] = [40, 60];
const LAST: Index = 100;

fn written(epoch: Epoch, index: Index) -> Entry {
    sized_entry(epoch, index, if index == ERASED[1] { 20_000 } else { 20 })
}

fn left(epoch: Epoch, index: Index) -> Entry {
    let mut entry = written(epoch, index);
    if ERASED.contains(&index) {
        entry.erase_text();
    }
    entry
}

fn store(started: &Started, epoch: Epoch, after: Index, last: Index) {
    let entries = (after + 1..=last).map(|index| Arc::new(written(epoch, index))).collect();
    started.store(DiskWrite::Append { after, entries, committed: 0 });
}

fn erase(started: &Started) {
    let ids = ERASED.map(|index| started.submit(DiskWrite::Erase(ErasableData::Text(index))));
    started.wait_durable(ids[1]);
}

/// Whether a file holds any part of a text that should be erased, or its salt.
fn has_traces(path: &Path) -> bool {
    let needles: Vec<Vec<u8>> = (1..=2)
        .flat_map(|epoch| ERASED.map(|index| (epoch, index)))
        .flat_map(|(epoch, index)| {
            [format!("message {index} of epoch {epoch} ").into_bytes(), salt(epoch, index).0.to_vec()]
        })
        .collect();
    let holds = |file: &[u8]| needles.iter().any(|needle| memchr::memmem::find(file, needle).is_some());
    // SQLite may remove its own files at any time.
    fs::read(path).is_ok_and(|file| holds(&file))
}

/// The names of the files that do.
fn traces(dir: &Path) -> Vec<String> {
    let held = fs::read_dir(dir).unwrap().map(|file| file.unwrap().path()).filter(|path| has_traces(path));
    held.map(|path| path.file_name().unwrap().to_string_lossy().into_owned()).collect()
}

/// Prevents the WAL from being emptied, as a slow reader does.
fn read_on(dir: &Path) -> Connection {
    let reader = Connection::open(dir.join("log.db")).unwrap();
    reader.execute_batch("BEGIN; SELECT count(*) FROM log").unwrap();
    reader
}

#[test]
fn erased_text_is_removed_from_all_files_at_run_time() {
    let dir = tempfile::tempdir().unwrap();
    // Some of it is in the database already, and some in the WAL.
    store(&open(dir.path()), 1, 0, 50);
    let started = open(dir.path());
    store(&started, 1, 50, LAST);
    assert_eq!(traces(dir.path()).len(), 2);
    let reader = read_on(dir.path());
    erase(&started);
    assert!(!traces(dir.path()).is_empty(), "somebody reads it");
    drop(reader);
    wait_until("the WAL is emptied", || traces(dir.path()).is_empty());
    drop(started);
    assert!(scan(dir.path()).unwrap().into_iter().eq((1..=LAST).map(|index| left(1, index))));
}

#[test]
fn reads_without_a_gap_between_them_do_not_keep_erased_text() {
    /// Longer than the writer waits at first.
    const READ: Duration = Duration::from_millis(40);
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    store(&started, 1, 0, LAST);
    let (mut reading, mut last) = ((read_on(dir.path()), Instant::now()), LAST);
    // Closing a descriptor of the database would release the locks of the reads.
    let wal = dir.path().join("log.db-wal");
    assert!(has_traces(&wal));
    erase(&started);
    wait_until("the WAL is emptied", || {
        if reading.1.elapsed() >= READ {
            reading = (read_on(dir.path()), Instant::now());
            // Without new entries, the next read would not need the WAL.
            started.submit(append(1, last, last + 1));
            last += 1;
        }
        !has_traces(&wal)
    });
    assert_eq!(traces(dir.path()), [""; 0]);
}

#[test]
fn truncated_and_rewritten_text_is_erased_completely() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    store(&started, 1, 0, LAST);
    store(&started, 2, 30, LAST);
    erase(&started);
    drop(started);
    assert_eq!(traces(dir.path()), [""; 0]);
    let expected = (1..=30).map(|index| left(1, index)).chain((31..=LAST).map(|index| left(2, index)));
    assert!(scan(dir.path()).unwrap().into_iter().eq(expected));
}

/// The process ends either before the erasure is stored, or after that and before the WAL is emptied.
#[test]
fn an_interrupted_erasure_is_completed_before_reads_are_served() {
    let dir = tempfile::tempdir().unwrap();
    let (before, between) = (dir.path().join("before"), dir.path().join("between"));
    let live = dir.path().join("live");
    store(&open(&live), 1, 0, 50);
    let started = open(&live);
    store(&started, 1, 50, LAST);
    copy(&live, &before);
    let reader = read_on(&live);
    erase(&started);
    copy(&live, &between);
    drop((reader, started));

    for crashed in [before, between] {
        let store = Store::open(&crashed).unwrap();
        let log = store.reader().unwrap();
        let started = start(store);
        assert!(!traces(&crashed).is_empty());
        started.running.secure_log(&ERASED.map(ErasableData::Text)).unwrap();
        assert_eq!(traces(&crashed), [""; 0]);
        let mut entries = Vec::new();
        log.scan(1, |entry| entries.push(entry)).unwrap();
        assert!(entries.into_iter().eq((1..=LAST).map(|index| left(1, index))));
        started.store(append(1, LAST, LAST + 1));
    }
}

/// The disk has not carried out the erasure yet.
#[test]
fn erased_text_cannot_be_read_once_the_erasure_is_applied() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    store(&started, 1, 0, LAST);
    let timeline = Timeline::Channel(1);
    let update = |index| ViewUpdate { index, timelines: vec![timeline], ..ViewUpdate::default() };
    let views = &started.running.views;
    views.index((1..LAST).map(update).collect(), LAST - 1);
    let page = || {
        let query = PageQuery { timeline, before: Some(LAST), after: None, limit: 100 };
        ask(|reply| views.page(query, reply)).unwrap().entries
    };
    assert!(page().into_iter().eq((1..LAST).map(|index| written(1, index))));
    let erases =
        |index| ViewUpdate { index: LAST, erases: vec![ErasableData::Text(index)], ..ViewUpdate::default() };
    views.index(ERASED.map(erases).to_vec(), LAST);
    let expected = || (1..LAST).map(|index| left(1, index));
    assert!(page().into_iter().eq(expected()));
    assert!(page().into_iter().eq(expected()), "also when it is asked for again");
    erase(&started);
    assert!(page().into_iter().eq(expected()));
    assert_ne!(left(1, ERASED[0]), entry(1, ERASED[0]));
}
