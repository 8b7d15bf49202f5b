//! Rewriting the log frees the room of erased texts. It loses nothing and keeps nothing erased, whatever happens meanwhile.

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::{MetadataExt, PermissionsExt, symlink};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use papo_chat::ViewUpdate;
use papo_protocol::log::{DiskWrite, Entry, Epoch, ErasableData, Index, Vote};
use papo_store::{DAMAGED, RewriteStatus, StoreEvent};
use rusqlite::Connection;

use crate::disk::Disk;
use crate::support::{
    PATIENCE, Started, ask, copy, open, open_again, scan, set_aside, sized_entry, start, wait_until,
};

const COPY: &str = "converting/rewritten.db";
/// Enough entries for three steps.
const LAST: Index = 1500;

/// Most texts share a page with their neighbours, and some need pages of their own.
fn written(epoch: Epoch, index: Index) -> Entry {
    let mut random = fastrand::Rng::with_seed(index);
    let longest = [100, 300, 2000, 12_000][random.usize(..4)];
    sized_entry(epoch, index, random.usize(60..longest))
}

fn appended(epoch: Epoch, after: Index, last: Index) -> DiskWrite {
    let entries = (after + 1..=last).map(|index| Arc::new(written(epoch, index))).collect();
    DiskWrite::Append { after, entries, committed: 0 }
}

/// A store, and what its log must hold.
struct Log<'a> {
    started: Started,
    dir: &'a Path,
    expected: Vec<Entry>,
}

impl<'a> Log<'a> {
    /// Returns a log in which an earlier process has erased every third text.
    fn with_erased_texts(dir: &'a Path) -> Self {
        let mut log = Self { started: open(dir), dir, expected: Vec::new() };
        log.append(1, 0, LAST);
        log.erase((3..=LAST).step_by(3));
        log.restart(|| ())
    }

    fn restart(self, meanwhile: impl FnOnce()) -> Self {
        let Self { started, dir, expected } = self;
        drop(started);
        meanwhile();
        Self { started: open(dir), dir, expected }
    }

    fn append(&mut self, epoch: Epoch, after: Index, last: Index) {
        self.expected.truncate(after as usize);
        self.expected.extend((after + 1..=last).map(|index| written(epoch, index)));
        self.started.store(appended(epoch, after, last));
    }

    fn erase(&mut self, indices: impl IntoIterator<Item = Index>) {
        let mut id = 0;
        for index in indices {
            self.expected[index as usize - 1].erase_text();
            id = self.started.submit(DiskWrite::Erase(ErasableData::Text(index)));
        }
        self.started.wait_durable(id);
    }

    /// Returns the status once the writer has done all that follows from earlier requests.
    fn status(&self) -> RewriteStatus {
        for _ in 0..2 {
            self.started.store(DiskWrite::Vote(vote()));
        }
        self.started.running.writer.rewrite_status()
    }

    /// Grants turns of a single step.
    fn step_until(&self, is_reached: impl Fn(RewriteStatus) -> bool) {
        wait_until("the rewrite gets there", || {
            self.started.running.writer.rewrite_for(Duration::ZERO);
            is_reached(self.status())
        });
    }

    fn copy_a_part(&self) -> Index {
        self.step_until(|status| status.copied > Some(0));
        self.status().copied.unwrap()
    }

    fn size(&self) -> u64 {
        fs::metadata(self.dir.join("log.db")).unwrap().len()
    }

    #[track_caller]
    fn assert_intact(self) {
        let read = ask(|reply| self.started.running.reader.read(1, usize::MAX, usize::MAX, reply));
        assert!(read.unwrap() == self.expected);
        drop(self.started);
        assert!(!self.dir.join("converting").exists());
        assert_holds_only(&self.dir.join("log.db"), &self.expected);
        assert!(scan(self.dir).unwrap() == self.expected);
    }
}

fn vote() -> Vote {
    Vote { epoch: 7, candidate: "servidor-2".to_owned() }
}

/// Asserts that the raw bytes of a file have the texts that these entries still hold, and no part of another.
#[track_caller]
fn assert_holds_only(file: &Path, entries: &[Entry]) {
    let bytes = fs::read(file).unwrap();
    let position_at = |at: usize| -> Option<(Index, Epoch)> {
        let text = String::from_utf8_lossy(&bytes[at..bytes.len().min(at + 26)]);
        let (index, rest) = text.strip_prefix("message ")?.split_once(" of epoch ")?;
        Some((index.parse().ok()?, rest.split_once(' ')?.0.parse().ok()?))
    };
    let found: BTreeSet<_> = memchr::memmem::find_iter(&bytes, "message ").filter_map(position_at).collect();
    let with_text = entries.iter().filter(|entry| entry.holds(ErasableData::Text(entry.index)));
    let expected: BTreeSet<_> = with_text.map(|entry| (entry.index, entry.epoch)).collect();
    let wrong: Vec<_> = found.symmetric_difference(&expected).take(10).collect();
    assert!(wrong.is_empty(), "{}: {wrong:?}", file.display());
}

#[test]
fn interleaved_neighbours_free_their_room_and_leave_no_trace() {
    let dir = tempfile::tempdir().unwrap();
    let mut log = Log::with_erased_texts(dir.path());
    let full = log.size();
    for round in 1..=2 {
        log.step_until(|status| status.completed == round);
        assert_eq!(log.status().erased_bytes, 0);
        log.erase((round..=LAST).step_by(3));
        // Under the same name, the new WAL must be emptied like the old one.
        wait_until("the WAL has only the page that began it anew", || {
            let wal = fs::read(dir.path().join("log.db-wal")).unwrap();
            wal.iter().skip(2 * 4096).all(|byte| *byte == 0)
        });
        assert_holds_only(&dir.path().join("log.db"), &log.expected);
    }
    log.step_until(|status| status.completed == 3);
    assert!(log.size() < full / 10, "{} of {full} bytes", log.size());
    log.assert_intact();
}

#[test]
fn a_small_share_of_erased_texts_is_not_worth_a_rewrite() {
    let dir = tempfile::tempdir().unwrap();
    let mut log = Log { started: open(dir.path()), dir: dir.path(), expected: Vec::new() };
    log.append(1, 0, LAST);
    log.erase((1..=LAST).step_by(9));
    log.step_until(|status| status.erased_bytes > 256 << 10);
    log.started.running.writer.rewrite_for(PATIENCE);
    for _ in 0..50 {
        assert!(matches!(log.status(), RewriteStatus { copied: None, completed: 0, .. }));
    }
}

#[test]
fn the_unfinished_copy_follows_erasures_truncations_and_appends() {
    let dir = tempfile::tempdir().unwrap();
    let mut log = Log::with_erased_texts(dir.path());
    let kept = log.copy_a_part() - 50;
    log.erase((1..=LAST).step_by(3));
    log.append(2, kept, LAST + 100);
    log.erase((2..=LAST).step_by(6));
    assert_eq!(log.status().copied, Some(kept));
    assert_holds_only(&dir.path().join(COPY), &log.expected[..kept as usize]);
    assert_eq!(fs::read_dir(dir.path().join("converting")).unwrap().count(), 1, "it has no journal");
    log.step_until(|status| status.completed == 1);
    assert!(log.status().erased_bytes > 0, "the zeros in the copy are still counted");
    log.append(2, LAST + 100, LAST + 110);
    log.assert_intact();
}

#[test]
fn it_stays_the_same_disk_and_an_older_log_is_still_refused() {
    let dir = tempfile::tempdir().unwrap();
    let older = tempfile::tempdir().unwrap();
    let file = dir.path().join("log.db");
    let disk = open_again(dir.path()).unwrap().disk();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
    let log = Log::with_erased_texts(dir.path()).restart(|| copy(dir.path(), older.path()));
    log.started.running.views.index(vec![ViewUpdate { index: LAST, ..ViewUpdate::default() }], LAST);
    log.copy_a_part();
    let writer = &log.started.running.writer;
    writer.rewrite_for(PATIENCE);
    wait_until("it is rewritten", || writer.rewrite_status().completed == 1);
    drop(log);
    let store = open_again(dir.path()).unwrap();
    assert_eq!((store.disk(), store.vote(), store.indexed()), (disk, &vote(), LAST));
    assert_eq!(fs::metadata(&file).unwrap().mode() & 0o777, 0o600);
    drop(store);
    fs::copy(older.path().join("log.db"), file).unwrap();
    assert!(scan(dir.path()).unwrap_err().is_corrupt());
}

#[test]
fn the_log_is_not_replaced_during_a_read_or_under_another_program() {
    let dir = tempfile::tempdir().unwrap();
    let expected = Log::with_erased_texts(dir.path()).expected;
    let store = open_again(dir.path()).unwrap();
    let reader = store.reader().unwrap();
    let mut log = Log { started: start(store), dir: dir.path(), expected };
    reader.scan_some(1, 1, |_| log.step_until(|status| status.copied == Some(LAST))).unwrap();

    let other = Connection::open(dir.path().join("log.db")).unwrap();
    other.query_row("SELECT count(*) FROM log", [], |_| Ok(())).unwrap();
    log.append(1, LAST, LAST + 1);
    log.step_until(|status| status.copied != Some(LAST));
    assert_eq!(log.status().completed, 0);
    drop(other);

    log.step_until(|status| status.completed == 1);
    log.append(1, LAST + 1, LAST + 2);
    assert_eq!(reader.last().unwrap().index, LAST + 2);
    drop(reader);
    log.assert_intact();
}

#[test]
fn a_damaged_or_missing_row_is_reported_and_leaves_a_hole_in_the_fresh_file() {
    for damage in ["UPDATE log SET time = 1 WHERE idx = 1000", "DELETE FROM log WHERE idx = 1000"] {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("log.db");
        let log = Log::with_erased_texts(dir.path())
            .restart(|| Connection::open(&file).unwrap().execute_batch(damage).unwrap());
        let writer = &log.started.running.writer;
        writer.rewrite_for(PATIENCE);
        let event = log.started.event();
        assert!(matches!(event, StoreEvent::Damaged { index: 1000, .. }), "{event:?}");
        wait_until("the log is rewritten", || writer.rewrite_status().completed == 1);
        assert!(dir.path().join(DAMAGED).join("log.db").exists());
        let read = ask(|reply| log.started.running.reader.read(1, usize::MAX, usize::MAX, reply));
        assert!(read.unwrap() == log.expected[..999]);
        log.started.store(DiskWrite::Repair(vec![Arc::new(written(1, 1000))]));
        log.assert_intact();
    }
}

#[test]
fn a_log_behind_a_link_is_left_alone() {
    let dir = tempfile::tempdir().unwrap();
    let log = Log::with_erased_texts(dir.path()).restart(|| {
        fs::rename(dir.path().join("log.db"), dir.path().join("elsewhere")).unwrap();
        symlink("elsewhere", dir.path().join("log.db")).unwrap();
    });
    log.step_until(|status| status.abandoned + status.completed == 1);
    assert!(dir.path().join("log.db").is_symlink());
    log.assert_intact();
}

#[test]
fn a_rewrite_waits_for_room_and_gives_way_when_the_disk_fills() {
    let disk = Disk::mount("48m");
    let mut log = Log::with_erased_texts(disk.path());
    log.started.store(DiskWrite::Repair(vec![Arc::new(written(1, 1))]));
    disk.leave(8 << 20);
    log.step_until(|status| status.missing_bytes > 0);
    assert!(!disk.path().join(COPY).exists());
    disk.make_room();
    log.copy_a_part();
    assert_eq!(log.status().missing_bytes, 0);

    disk.leave(0);
    log.append(1, LAST, LAST + 20);
    assert_eq!(log.status().abandoned, 1);
    disk.make_room();
    log.assert_intact();
}

#[test]
fn without_room_for_a_copy_the_log_is_compacted_in_place_and_leaves_no_trace() {
    let disk = Disk::mount("48m");
    let mut log = Log::with_erased_texts(disk.path());
    let file = disk.path().join("log.db");
    let (identity, allocated) =
        (fs::metadata(&file).unwrap().ino(), || fs::metadata(&file).unwrap().blocks() * 512);
    let full = allocated();
    disk.leave(2 << 20);
    // Each round erases rows that the one before has moved.
    for (round, most_percent) in [(1, 85), (2, 55), (3, 20)] {
        log.step_until(|status| status.completed == round);
        assert!(100 * allocated() < most_percent * full, "round {round}: {} of {full} bytes", allocated());
        assert_holds_only(&file, &log.expected);
        disk.leave(2 << 20);
        log.erase((round..=LAST).step_by(3));
    }
    assert_eq!(fs::metadata(&file).unwrap().ino(), identity);
    log.append(1, LAST, LAST + 100);
    log.assert_intact();
}

#[test]
fn without_room_for_a_copy_the_rows_near_damage_stay_as_they_are() {
    let disk = Disk::mount("48m");
    let file = disk.path().join("log.db");
    let damage = "UPDATE log SET time = 1 WHERE idx = 1000";
    let log = Log::with_erased_texts(disk.path())
        .restart(|| Connection::open(&file).unwrap().execute_batch(damage).unwrap());
    disk.leave(2 << 20);
    log.step_until(|status| status.completed == 1);
    assert!(disk.free() > 2 << 20);
    let sql = "SELECT count(*), sum(time = 1 AND idx = 1000) FROM log";
    let counts = Connection::open(&file).unwrap().query_row(sql, [], |row| Ok((row.get(0)?, row.get(1)?)));
    assert_eq!(counts.unwrap(), (LAST, 1));
}

#[test]
fn setting_a_disk_aside_leaves_no_unfinished_copy() {
    let dir = tempfile::tempdir().unwrap();
    drop(open(dir.path()));
    fs::create_dir(dir.path().join("converting")).unwrap();
    fs::write(dir.path().join(COPY), "torn").unwrap();
    set_aside(dir.path()).unwrap();
    assert!(!dir.path().join(COPY).exists());
}

const DIR: &str = "PAPO_STORE_REWRITE_DIR";
/// How many entries the process that is killed appends at once.
const BATCH: Index = 20;

fn is_erased(index: Index) -> bool {
    !index.is_multiple_of(10)
}

#[test]
fn a_kill_during_a_rewrite_loses_nothing_and_brings_nothing_back() {
    let mut interrupted = 0;
    for round in 0..12 {
        let dir = tempfile::tempdir().unwrap();
        let reported = rewrite_until_killed(dir.path(), round);
        interrupted += u32::from(dir.path().join(COPY).exists());
        let found = scan(dir.path()).unwrap();
        assert!(!dir.path().join("converting").exists());
        for index in 1..=reported {
            let mut expected = written(1, index);
            if is_erased(index) {
                expected.erase_text();
            }
            assert_eq!(found[index as usize - 1], expected);
        }
        drop(open(dir.path()));
        assert_holds_only(&dir.path().join("log.db"), &found);
    }
    assert!(interrupted > 0);
}

/// Kills a process at one of four stages of a rewrite, and returns the last entry that it has reported.
fn rewrite_until_killed(dir: &Path, round: u32) -> Index {
    let mut child = Command::new(std::env::current_exe().unwrap())
        .args(["--exact", "rewrite::the_process_that_is_killed", "--ignored", "--nocapture"])
        .env(DIR, dir)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let copy = dir.join(COPY);
    wait_until("a rewrite begins", || copy.exists());
    wait_until("it reaches the stage", || match (round % 4, fs::metadata(&copy)) {
        (0, _) | (_, Err(_)) => true,
        (1, Ok(copy)) => copy.len() > 20_000,
        (2, Ok(_)) => !dir.join("log.db-wal").exists(),
        (_, Ok(_)) => false,
    });
    child.kill().unwrap();
    child.wait().unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
    lines.filter_map(|line| line.strip_prefix("durable ")?.parse().ok()).max().unwrap()
}

#[test]
#[ignore = "the program that another test starts"]
fn the_process_that_is_killed() {
    let started = open(Path::new(&std::env::var(DIR).expect("that test sets it")));
    for after in (0..100_000).step_by(BATCH as usize) {
        let mut id = started.submit(appended(1, after, after + BATCH));
        for index in (after + 1..=after + BATCH).filter(|index| is_erased(*index)) {
            id = started.submit(DiskWrite::Erase(ErasableData::Text(index)));
        }
        started.wait_durable(id);
        println!("\ndurable {}", after + BATCH);
        started.running.writer.rewrite_for(PATIENCE);
    }
}
