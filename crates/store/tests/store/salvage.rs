//! A damaged log gives up what can be read, takes good copies, and never forgets what it has promised.

use std::fs;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use memchr::memmem;
use papo_fuzz::cases;
use papo_protocol::log::{DiskWrite, Entry, ErasableData, Findings, Index, Position, Vote};
use papo_protocol::voters::DiskId;
use papo_store::{DAMAGED, OpenError, ReadError, Store, StoreEvent};
use proptest::prelude::*;
use tempfile::TempDir;

use crate::support::{Started, ask, copy, open, open_again, salvage, scan, sized_entry, start, wait_until};

const PAGE: usize = 4096;
const LAST: Index = 600;
const END: Position = Position { epoch: 1, index: LAST };

fn written(index: Index) -> Entry {
    sized_entry(1, index, if index.is_multiple_of(97) { 9000 } else { 120 })
}

fn append(after: Index, last: Index) -> DiskWrite {
    let entries = (after + 1..=last).map(|index| Arc::new(written(index))).collect();
    DiskWrite::Append { after, entries, committed: after }
}

fn vote() -> Vote {
    Vote { epoch: 4, candidate: "servidor-1".to_owned() }
}

/// The folder of a servidor that has stopped.
struct Stopped {
    dir: TempDir,
    disk: DiskId,
}

impl Stopped {
    fn cleanly() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let store = open_again(dir.path()).unwrap();
        let disk = store.disk();
        let started = start(store);
        started.store(append(0, LAST));
        started.store(DiskWrite::Vote(vote()));
        drop(started);
        Self { dir, disk }
    }

    /// The vote and the last hundred entries are only in the WAL.
    fn by_a_crash() -> Self {
        let (live, dir) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        open(live.path()).store(append(0, LAST - 100));
        let store = open_again(live.path()).unwrap();
        let disk = store.disk();
        let started = start(store);
        started.store(append(LAST - 100, LAST));
        started.store(DiskWrite::Vote(vote()));
        copy(live.path(), dir.path());
        Self { dir, disk }
    }

    fn path(&self) -> &Path {
        self.dir.path()
    }

    fn duplicate(&self) -> Self {
        let dir = tempfile::tempdir().unwrap();
        copy(self.path(), dir.path());
        Self { dir, disk: self.disk }
    }

    fn change(&self, file: &str, change: impl FnOnce(&mut Vec<u8>)) {
        let path = self.path().join(file);
        if let Ok(mut bytes) = fs::read(&path) {
            change(&mut bytes);
            fs::write(path, bytes).unwrap();
        }
    }

    /// The place of an entry's text in `log.db`.
    fn place(&self, index: Index) -> usize {
        memmem::rfind(&fs::read(self.path().join("log.db")).unwrap(), needle(index).as_bytes()).unwrap()
    }

    fn zero_page_of(&self, index: Index) {
        let start = self.place(index) / PAGE * PAGE;
        self.change("log.db", |bytes| bytes[start..start + PAGE].fill(0));
    }

    /// Another process writes, because closing the file in this one would release SQLite's locks.
    fn overwrite_while_open(&self, place: usize, bytes: &[u8]) {
        let source = tempfile::NamedTempFile::new().unwrap();
        fs::write(&source, bytes).unwrap();
        let written = std::process::Command::new("dd")
            .args(["bs=1", "conv=notrunc", "status=none", &format!("seek={place}")])
            .args([
                format!("if={}", source.path().display()),
                format!("of={}", self.path().join("log.db").display()),
            ])
            .status();
        assert!(written.unwrap().success());
    }

    fn holds_text_of(&self, index: Index) -> bool {
        let files = ["log.db", "log.db-wal", "damaged/log.db"].map(|file| fs::read(self.path().join(file)));
        files.iter().flatten().any(|bytes| memmem::find(bytes, needle(index).as_bytes()).is_some())
    }
}

fn needle(index: Index) -> String {
    format!("message {index} of epoch 1 ")
}

fn findings(store: &Store) -> Findings {
    store.reader().unwrap().examine(1..=LAST, usize::MAX).unwrap()
}

fn damaged(found: &Findings) -> Vec<Index> {
    found.damaged().into_iter().flatten().collect()
}

fn repair(indices: &[Index]) -> DiskWrite {
    DiskWrite::Repair(indices.iter().map(|index| Arc::new(written(*index))).collect())
}

/// Like [`Started::store`], but damage may be reported meanwhile. Returns the entries that were.
fn store_despite_damage(started: &Started, write: DiskWrite) -> Vec<Index> {
    let (id, mut reported) = (started.submit(write), Vec::new());
    loop {
        match started.event() {
            StoreEvent::Durable { up_to, .. } if up_to >= id => return reported,
            StoreEvent::Durable { .. } => {}
            StoreEvent::Damaged { index, .. } => reported.push(index),
            event => panic!("{event:?}"),
        }
    }
}

fn rewrite(started: &Started) {
    let writer = &started.running.writer;
    let before = writer.rewrite_status().completed;
    wait_until("the log is rewritten", || {
        writer.rewrite_for(Duration::from_millis(50));
        writer.rewrite_status().completed > before
    });
}

fn assert_whole(dir: &Path) {
    assert!(scan(dir).unwrap().into_iter().eq((1..=LAST).map(written)));
}

#[test]
fn a_zeroed_page_costs_only_its_entries_until_copies_arrive() {
    let stopped = Stopped::cleanly();
    stopped.zero_page_of(300);
    let store = salvage(stopped.path()).unwrap();
    assert!(store.was_salvaged());
    assert_eq!((store.disk(), store.vote(), store.last()), (stopped.disk, &vote(), END));
    assert_eq!(store.damage().owed, Position::default());
    let holes = damaged(&findings(&store));
    assert!(holes.contains(&300) && holes.len() < 30, "{holes:?}");

    let started = start(store);
    let read = ask(|reply| started.running.reader.read(300, 1, usize::MAX, reply));
    assert!(matches!(read, Err(ReadError::DamagedEntry { index: 300, .. })), "{read:?}");
    store_despite_damage(&started, repair(&holes));
    assert!(started.running.writer.rewrite_status().keeps_damaged_log);
    started.running.writer.discard_damaged_log();
    wait_until("the damaged file is gone", || !stopped.path().join(DAMAGED).exists());
    drop(started);
    assert_whole(stopped.path());
}

#[test]
fn a_log_that_has_lost_its_end_owes_it_and_keeps_its_vote() {
    let cut = Stopped::cleanly();
    let place = cut.place(500);
    cut.change("log.db", |bytes| bytes.truncate(place));
    let without_wal = Stopped::by_a_crash();
    fs::remove_file(without_wal.path().join("log.db-wal")).unwrap();
    for stopped in [cut, without_wal] {
        // The second start must know as much as the first.
        for _ in 0..2 {
            let store = salvage(stopped.path()).unwrap();
            assert_eq!((store.disk(), store.vote(), store.damage().owed), (stopped.disk, &vote(), END));
            assert!((450..550).contains(&store.last().index), "{:?}", store.last());
            drop(start(store));
        }
    }
}

#[test]
fn a_disk_that_cannot_tell_what_it_has_promised_becomes_another_disk() {
    let stopped = Stopped::by_a_crash();
    for file in ["log.db-wal", "log.note"] {
        fs::remove_file(stopped.path().join(file)).unwrap();
    }
    let store = salvage(stopped.path()).unwrap();
    assert_ne!(store.disk(), stopped.disk);
    assert_eq!(store.last().index, LAST - 100, "and its entries still serve as copies");
}

#[test]
fn a_file_that_is_no_log_is_not_salvaged() {
    let stopped = Stopped::cleanly();
    stopped.change("log.db", |bytes| bytes[..PAGE].fill(0));
    let before = fs::read(stopped.path().join("log.db")).unwrap();
    assert!(matches!(salvage(stopped.path()), Err(OpenError::Corrupt { .. })));
    assert!(fs::read(stopped.path().join("log.db")).unwrap() == before);
}

#[test]
fn a_damaged_text_leaves_the_rest_of_its_entry_and_is_replaced_at_run_time() {
    for index in [300, 291] {
        let stopped = Stopped::cleanly();
        let place = stopped.place(index);
        stopped.change("log.db", |bytes| bytes[place] ^= 1);
        let store = salvage(stopped.path()).unwrap();
        let found = findings(&store);
        assert_eq!(damaged(&found), [index]);
        assert_eq!(found.get(index).unwrap().entry.request_id, written(index).request_id);
        let started = start(store);
        started.store(repair(&[index]));
        let read = ask(|reply| started.running.reader.read(index, 1, usize::MAX, reply));
        assert_eq!(read.unwrap(), [written(index)]);

        // The damaged row may have left a part of the text behind.
        started.store(DiskWrite::Erase(ErasableData::Text(index)));
        rewrite(&started);
        drop(started);
        assert!(!stopped.holds_text_of(index));
    }
}

#[test]
fn an_erasure_reaches_a_damaged_text() {
    let stopped = Stopped::cleanly();
    let place = stopped.place(300);
    stopped.change("log.db", |bytes| bytes[place] ^= 1);
    let started = start(salvage(stopped.path()).unwrap());
    store_despite_damage(&started, DiskWrite::Erase(ErasableData::Text(300)));
    drop(started);
    assert!(!stopped.holds_text_of(300));
    let mut erased = written(300);
    erased.erase_text();
    assert_eq!(scan(stopped.path()).unwrap()[299], erased);
}

#[test]
fn a_page_that_is_zeroed_under_a_running_store_is_left_behind_by_a_rewrite() {
    let stopped = Stopped::cleanly();
    let page = stopped.place(300) / PAGE * PAGE;
    let started = open(stopped.path());
    stopped.overwrite_while_open(page, &[0; PAGE]);
    let (found, _) = ask(|reply| started.running.reader.examine(1..=LAST, usize::MAX, reply)).unwrap();
    let holes = damaged(&found);
    assert!(holes.contains(&300) && holes.len() < 30, "{holes:?}");

    store_despite_damage(&started, repair(&holes));
    wait_until("a rewrite is urgent", || started.running.writer.rewrite_status().is_urgent);
    rewrite(&started);
    store_despite_damage(&started, repair(&holes));
    drop(started);
    assert_whole(stopped.path());
}

#[test]
fn an_erasure_reaches_a_row_that_a_wrong_key_hides() {
    let stopped = Stopped::cleanly();
    let start = stopped.place(330) / PAGE * PAGE;
    let page = fs::read(stopped.path().join("log.db")).unwrap()[start..start + PAGE].to_vec();
    let number = |at: usize| usize::from(u16::from_be_bytes([page[at], page[at + 1]]));
    // SQLite's search begins at the middle row, whose key follows two bytes of length.
    let key = number(8 + (number(3) - 1) / 2 * 2) + 2;
    let hidden = Index::from(page[key] & 0x7f) * 128 + Index::from(page[key + 1]) + 2;
    let started = open(stopped.path());
    stopped.overwrite_while_open(start + key, &[page[key] | 0x10]);

    assert_eq!(store_despite_damage(&started, DiskWrite::Erase(ErasableData::Text(hidden))), [hidden]);
    rewrite(&started);
    started.running.writer.discard_damaged_log();
    store_despite_damage(&started, DiskWrite::Vote(vote()));
    drop(started);
    assert!(!stopped.holds_text_of(hidden) && stopped.holds_text_of(hidden + 1));
}

#[test]
fn an_erasure_in_a_hole_causes_only_one_rewrite() {
    let stopped = Stopped::cleanly();
    stopped.zero_page_of(300);
    let started = start(salvage(stopped.path()).unwrap());
    store_despite_damage(&started, DiskWrite::Erase(ErasableData::Text(300)));
    rewrite(&started);
    for _ in 0..2 {
        store_despite_damage(&started, DiskWrite::Vote(vote()));
    }
    assert!(!started.running.writer.rewrite_status().is_urgent);
}

#[test]
fn damage_to_any_value_is_found_at_the_start_and_cancels_no_debt() {
    let owing = Stopped::by_a_crash();
    fs::remove_file(owing.path().join("log.db-wal")).unwrap();
    drop(start(salvage(owing.path()).unwrap()));
    let mark = fs::read(owing.path().join("log.mark")).unwrap();
    assert!(u64::from_le_bytes(mark[..8].try_into().unwrap()) > 1000, "release 0.5.0 must refuse this log");

    for key in ["damage", "dropped", "raised"] {
        // The last letter of the key, and the value.
        for offset in [key.len() - 1, key.len()] {
            let stopped = owing.duplicate();
            stopped.change("log.db", |bytes| {
                let places: Vec<_> = memmem::find_iter(bytes, key).collect();
                places.iter().for_each(|place| bytes[place + offset] ^= 1);
            });
            let store = salvage(stopped.path()).unwrap();
            assert!(store.was_salvaged(), "{key} {offset}");
            assert_eq!((store.disk(), store.damage().owed), (owing.disk, END), "{key} {offset}");
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum Damage {
    FlippedBit(u8),
    ZeroedPage,
    CutEnd,
}

impl Damage {
    fn apply(self, bytes: &mut Vec<u8>, place: f64) {
        let at = (bytes.len() as f64 * place) as usize;
        match self {
            Self::FlippedBit(bit) => bytes.iter_mut().skip(at).take(1).for_each(|byte| *byte ^= 1 << bit),
            Self::ZeroedPage => bytes.chunks_mut(PAGE).skip(at / PAGE).take(1).for_each(|page| page.fill(0)),
            Self::CutEnd => bytes.truncate(at),
        }
    }
}

#[test]
fn no_damage_changes_an_entry_or_lets_a_disk_forget_a_promise() {
    let folders = [Stopped::cleanly(), Stopped::by_a_crash()];
    let kind =
        prop_oneof![(0_u8..8).prop_map(Damage::FlippedBit), Just(Damage::ZeroedPage), Just(Damage::CutEnd)];
    let file = prop_oneof![6 => Just("log.db"), 2 => Just("log.db-wal"), 1 => Just("log.note")];
    let damages = prop::collection::vec((file, kind, 0.0..1.0), 1..4);
    proptest!(cases(120), |(folder in 0..folders.len(), damages in damages)| {
        let stopped = folders[folder].duplicate();
        for (file, kind, place) in damages {
            stopped.change(file, |bytes| kind.apply(bytes, place));
        }
        let store = match salvage(stopped.path()) {
            Err(OpenError::Corrupt { .. }) => return Ok(()),
            opened => opened.unwrap(),
        };
        for stored in findings(&store).entries.iter().filter(|stored| stored.is_whole) {
            prop_assert_eq!(&*stored.entry, &written(stored.index()));
        }
        if store.disk() == stopped.disk {
            prop_assert_eq!(store.vote(), &vote());
            prop_assert_eq!(store.last().max(store.damage().owed), END);
        }
    });
}
