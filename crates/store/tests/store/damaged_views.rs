//! Damage to the views changes no answer, and damage to the log fails only the reads that need the entry.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use papo_chat::views::Row;
use papo_fuzz::chat::USERS;
use papo_fuzz::samples::TIME;
use papo_fuzz::{MemoryChat, cases};
use papo_protocol::Timeline;
use papo_protocol::log::{DiskWrite, Index};
use papo_store::{
    PageQuery, ReadError, Records, RecordsQuery, Since, SinceQuery, StoreEvent, TimelinePage, Views,
};
use proptest::prelude::*;
use serde_json::json;
use tempfile::TempDir;

use crate::lists::{lists, rows};
use crate::support::{PATIENCE, Started, append, ask, copy, open, open_again, start, wait_until};

const PAGE: usize = 4096;

/// A chat, and a closed store that has its whole log. The views lack the last entries, so that writes meet damage too.
struct Filled {
    chat: MemoryChat,
    dir: TempDir,
    expected: Answers,
}

/// The answers to every kind of read.
#[derive(Debug, PartialEq)]
struct Answers {
    rows: Vec<Vec<Row>>,
    pages: Vec<TimelinePage>,
    since: Since,
    records: Records,
}

impl Filled {
    fn new() -> Self {
        let (mut chat, mut random) = (MemoryChat::new(TIME), fastrand::Rng::with_seed(1));
        USERS.into_iter().for_each(|user| _ = chat.must(user, "login", json!({})));
        (0..800).for_each(|_| chat.act(&mut random));
        let (dir, whole) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let started = open(dir.path());
        let entries = chat.tables.log.iter().cloned().map(Arc::new).collect();
        started.store(DiskWrite::Append { after: 0, entries, committed: 0 });
        let early = &chat.accepted[..chat.accepted.len() - 20];
        started.running.views.index(early.to_vec(), early[early.len() - 1].index);
        drop(started);
        copy(dir.path(), whole.path());
        let views = open(whole.path()).running.views;
        views.index(chat.accepted.clone(), chat.state.last_applied());
        let expected = answers(&chat, &views).unwrap();
        Self { chat, dir, expected }
    }

    fn copy(&self) -> TempDir {
        let copied = tempfile::tempdir().unwrap();
        copy(self.dir.path(), copied.path());
        copied
    }

    fn index(&self, started: &Started) {
        started.running.views.index(self.chat.accepted.clone(), self.chat.state.last_applied());
    }

    /// Expects the right answers, after a rebuild if need be. Returns whether there was one.
    fn expect_answers(&self, started: &Started) -> bool {
        let mut was_rebuilt = false;
        wait_until("the views answer", || match answers(&self.chat, &started.running.views) {
            Ok(found) => {
                assert!(found == self.expected, "an answer has changed");
                true
            }
            Err(error) => {
                assert_eq!(error, ReadError::Rebuilding);
                was_rebuilt = true;
                false
            }
        });
        assert!(!started.events.try_iter().any(|event| matches!(event, StoreEvent::Failed { .. })));
        was_rebuilt
    }
}

fn answers(chat: &MemoryChat, views: &Views) -> Result<Answers, ReadError> {
    let records = ask(|reply| views.records(RecordsQuery { after: 0, limit: 10_000 }, reply))?;
    let mut timelines: Vec<Timeline> =
        chat.accepted.iter().flat_map(|update| update.timelines.clone()).collect();
    timelines.sort_unstable();
    timelines.dedup();
    let queries = timelines.iter().flat_map(|&timeline| {
        [None, Some(0)].map(|after| PageQuery { timeline, before: None, after, limit: 5 })
    });
    let pages = queries.map(|query| ask(|reply| views.page(query, reply))).collect::<Result<_, _>>()?;
    let since = ask(|reply| views.since(SinceQuery { timelines, since: 0, at: None, limit: 10_000 }, reply))?;
    let lists = lists(chat);
    let rows = ask(|reply| views.search(move |tables, _| rows(tables, &lists), reply))?;
    Ok(Answers { rows, pages, since, records })
}

#[derive(Clone, Debug)]
enum Damage {
    Flip { at: usize, bit: u8 },
    Zero,
    CutFrom { at: usize },
    OverwriteWithNext,
}

impl Damage {
    fn any() -> impl Strategy<Value = Self> {
        // A page begins with its type, its number of cells and the pointers to them. The cells are at its end.
        let at = prop_oneof![0..12_usize, 12..120_usize, PAGE - 400..PAGE, 0..PAGE];
        prop_oneof![
            8 => (at, 0..8_u8).prop_map(|(at, bit)| Self::Flip { at, bit }),
            1 => Just(Self::Zero),
            1 => (0..PAGE).prop_map(|at| Self::CutFrom { at }),
            1 => Just(Self::OverwriteWithNext),
        ]
    }

    /// Changes the file in place, at the page with this number if there are so many.
    fn apply(&self, file: &Path, page: usize) {
        let mut bytes = fs::read(file).unwrap();
        let start = page % (bytes.len() / PAGE) * PAGE;
        let next = (start + PAGE) % bytes.len();
        match *self {
            Self::Flip { at, bit } => bytes[start + at] ^= 1 << bit,
            Self::Zero => bytes[start..start + PAGE].fill(0),
            Self::CutFrom { at } => bytes.truncate(start + at),
            Self::OverwriteWithNext => bytes.copy_within(next..next + PAGE, start),
        }
        fs::write(file, bytes).unwrap();
    }
}

/// Damages the row of an entry by adding to its checksum, or repairs it by subtracting.
pub(crate) fn add_to_checksum(dir: &Path, index: Index, amount: i64) {
    let log = rusqlite::Connection::open(dir.join("log.db")).unwrap();
    assert_eq!(log.execute("UPDATE log SET crc = crc + ?1 WHERE idx = ?2", (amount, index)).unwrap(), 1);
}

/// Waits until this entry is reported, which must be the next event besides writes.
pub(crate) fn expect_damaged(started: &Started, entry: Index) {
    let mut events = std::iter::from_fn(|| started.events.recv_timeout(PATIENCE).ok());
    let event = events.find(|event| !matches!(event, StoreEvent::Durable { .. }));
    assert!(matches!(event, Some(StoreEvent::Damaged { index, .. }) if index == entry), "{event:?}");
}

#[test]
fn damage_anywhere_in_the_views_changes_no_answer() {
    let filled = Filled::new();
    assert!(fs::metadata(filled.dir.path().join("views.db")).unwrap().len() > 8 * PAGE as u64);
    proptest!(cases(60), |(damage in Damage::any(), page in 0..1000_usize, while_running: bool)| {
        let dir = filled.copy();
        let started = while_running.then(|| open(dir.path()));
        damage.apply(&dir.path().join("views.db"), page);
        let started = started.unwrap_or_else(|| open(dir.path()));
        filled.index(&started);
        filled.expect_answers(&started);
    });
}

#[test]
fn rows_that_vanish_without_a_trace_are_noticed() {
    const LEAF_OF_LISTS: u8 = 10;
    let filled = Filled::new();
    let views = filled.dir.path().join("views.db");
    let started = open(filled.dir.path());
    filled.index(&started);
    drop(started);
    let mut bytes = fs::read(&views).unwrap();
    for page in bytes.chunks_exact_mut(PAGE).skip(2).filter(|page| page[0] == LEAF_OF_LISTS) {
        // The low byte of the number of cells.
        page[4] = page[4].saturating_sub(1);
    }
    fs::write(&views, bytes).unwrap();
    assert!(filled.expect_answers(&open(filled.dir.path())));
}

#[test]
fn a_damaged_header_does_not_keep_the_store_from_opening() {
    let filled = Filled::new();
    let views = filled.dir.path().join("views.db");
    let whole = fs::read(&views).unwrap();
    for at in (16..24).chain([28, 31, 47, 55, 59, 95]) {
        fs::write(&views, &whole).unwrap();
        Damage::Flip { at, bit: 1 }.apply(&views, 0);
        assert_eq!(open_again(filled.dir.path()).unwrap().indexed(), 0, "byte {at}");
    }
}

#[test]
fn a_search_that_meets_a_damaged_wal_has_the_views_rebuilt() {
    let filled = Filled::new();
    let mut started = open(filled.dir.path());
    filled.index(&started);
    started.running.views.settle();
    let wal = filled.dir.path().join("views.db-wal");
    let mut bytes = fs::read(&wal).unwrap();
    // The number of cells of each page but the first two, so that the search's connection opens.
    for frame in bytes[32..].chunks_exact_mut(24 + PAGE).filter(|frame| frame[3] > 2) {
        frame[24 + 4] = frame[24 + 4].wrapping_sub(1);
    }
    fs::write(&wal, bytes).unwrap();
    started.running.views.start_search_index(PATIENCE).unwrap();
    filled.expect_answers(&started);
}

#[test]
fn a_wal_that_is_older_than_its_database_is_noticed() {
    let (filled, crashed) = (Filled::new(), tempfile::tempdir().unwrap());
    let started = open(filled.dir.path());
    let next = filled.chat.accepted[filled.chat.accepted.len() - 20].clone();
    started.running.views.index(vec![next.clone()], next.index);
    started.running.views.settle();
    copy(filled.dir.path(), crashed.path());
    filled.index(&started);
    drop(started);
    fs::copy(crashed.path().join("views.db-wal"), filled.dir.path().join("views.db-wal")).unwrap();
    assert_eq!(open_again(filled.dir.path()).unwrap().indexed(), 0);
    assert_eq!(open_again(crashed.path()).unwrap().indexed(), next.index);
}

#[test]
fn a_rebuild_waits_for_a_damaged_entry_and_a_crash_meanwhile_is_harmless() {
    let (filled, crashed) = (Filled::new(), tempfile::tempdir().unwrap());
    let (dir, hole) = (filled.dir.path(), 100);
    let started = open(dir);
    add_to_checksum(dir, hole, 1);
    // The root of the lists.
    Damage::Zero.apply(&dir.join("views.db"), 2);
    filled.index(&started);
    expect_damaged(&started, hole);
    assert_eq!(answers(&filled.chat, &started.running.views), Err(ReadError::Rebuilding));
    copy(dir, crashed.path());
    add_to_checksum(dir, hole, -1);
    filled.expect_answers(&started);

    add_to_checksum(crashed.path(), hole, -1);
    let store = open_again(crashed.path()).unwrap();
    assert_eq!(store.indexed(), hole - 1);
    let started = start(store);
    filled.index(&started);
    assert!(!filled.expect_answers(&started));
}

#[test]
fn damaged_entries_fail_only_the_reads_that_need_them() {
    let filled = Filled::new();
    let (dir, last) = (filled.dir.path(), filled.chat.state.last_applied());
    let indexed = open_again(dir).unwrap().indexed();
    let erased = filled.chat.accepted.iter().flat_map(|update| &update.erases).next().unwrap();
    let damaged = [1, erased.index(), indexed, last];
    let started = open(dir);
    // A damaged last entry is a damaged end of the log.
    started.store(append(1, last, last + 1));
    damaged.iter().for_each(|index| add_to_checksum(dir, *index, 1));
    filled.index(&started);
    let read = |index| ask(|reply| started.running.views.tables(move |tables| tables.entry(index), reply));
    assert!(read(last - 1).unwrap().is_some());
    assert!(matches!(read(indexed), Err(ReadError::DamagedEntry { index, .. }) if index == indexed));
    expect_damaged(&started, indexed);
    assert!(read(last - 1).unwrap().is_some());
    drop(started);

    let store = open_again(dir).unwrap();
    assert_eq!(store.indexed(), last);
    let started = start(store);
    damaged.iter().for_each(|index| add_to_checksum(dir, *index, -1));
    filled.index(&started);
    assert!(!filled.expect_answers(&started));
}

#[test]
fn views_without_checksums_still_show_what_is_committed() {
    let filled = Filled::new();
    let (dir, views) = (filled.dir.path(), filled.dir.path().join("views.db"));
    let indexed = open_again(dir).unwrap().indexed();
    let state: Vec<u8> = rusqlite::Connection::open(&views)
        .and_then(|views| views.query_row("SELECT value FROM meta WHERE key = 'state'", [], |row| row.get(0)))
        .unwrap();
    let (_, applied, first, last): (u32, Index, u32, u32) = rmp_serde::from_slice(&state).unwrap();
    let state = rmp_serde::to_vec(&(11, applied, first, last)).unwrap();
    let crc = crc32fast::hash(&[&b"state"[..], &state].concat());
    fs::remove_file(&views).unwrap();
    let earlier = rusqlite::Connection::open(&views).unwrap();
    earlier
        .execute("CREATE TABLE meta AS SELECT 'state' AS key, ?1 AS value, ?2 AS crc", (state, crc))
        .unwrap();
    drop(earlier);
    let store = open_again(dir).unwrap();
    assert_eq!((store.indexed(), store.committed()), (0, indexed));
}
