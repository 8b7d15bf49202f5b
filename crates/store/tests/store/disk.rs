//! A disk that is full, read-only, or fails.
//!
//! Full and read-only disks are small file systems in memory. Only root may mount them, or any user in a separate namespace: `unshare
//! --map-root-user --mount`, as `make test-all` does.

use std::fs;
use std::io::{BufRead, BufReader, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use papo_chat::ViewUpdate;
use papo_protocol::Timeline;
use papo_protocol::log::{DiskWrite, ErasableData, Index};
use papo_store::{DiskErrorKind, OpenError, PageQuery, Store, StoreEvent, disk_usage};
use rustix::fs::{FallocateFlags, fallocate, statvfs};
use tempfile::TempDir;

use crate::support::{self, Started, append, ask, entry, open, scan, sized_entry};

/// A small file system.
pub(crate) struct Disk(TempDir);

impl Disk {
    pub(crate) fn mount(size: &str) -> Self {
        let dir = tempfile::tempdir().unwrap();
        let options = format!("size={size}");
        let mounted = mount(&["-t", "tmpfs", "-o", &options, "tmpfs"], dir.path());
        assert!(
            mounted,
            "file systems cannot be mounted: run this as root, or in `unshare --map-root-user --mount`"
        );
        Self(dir)
    }

    fn remount(&self, option: &str) {
        // The current options name a user who may not exist in this namespace.
        assert!(mount(&["--options-mode=ignore", "-o", &format!("remount,{option}")], self.path()));
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    /// Writes a file until there is no space for a single page.
    fn fill(&self) {
        let mut filler =
            fs::File::options().append(true).create(true).open(self.path().join("filler")).unwrap();
        while filler.write_all(&[1; 4096]).is_ok() {}
    }

    /// Takes all but so many of the free bytes at once, so that it gets none that the store gives up.
    pub(crate) fn leave(&self, bytes: u64) {
        let filler = fs::File::options().append(true).create(true).open(self.path().join("filler")).unwrap();
        let end = filler.metadata().unwrap().len();
        fallocate(filler, FallocateFlags::empty(), end, self.free() - bytes).unwrap();
    }

    pub(crate) fn free(&self) -> u64 {
        let disk = statvfs(self.path()).unwrap();
        disk.f_bavail * disk.f_frsize
    }

    pub(crate) fn make_room(&self) {
        fs::remove_file(self.path().join("filler")).unwrap();
    }
}

fn mount(arguments: &[&str], at: &Path) -> bool {
    let status = Command::new("mount").args(arguments).arg(at).stderr(Stdio::null()).status();
    status.is_ok_and(|status| status.success())
}

impl Drop for Disk {
    fn drop(&mut self) {
        let unmounted = Command::new("umount").arg("-l").arg(self.path()).status();
        if !unmounted.is_ok_and(|status| status.success()) {
            eprintln!("{} stays mounted", self.path().display());
        }
    }
}

/// 80 KB in ten entries.
fn big(after: Index) -> DiskWrite {
    let entries = (after + 1..=after + 10).map(|index| Arc::new(sized_entry(1, index, 8000))).collect();
    DiskWrite::Append { after, entries, committed: 0 }
}

fn expect_stalled(started: &Started) {
    let event = started.event();
    assert!(matches!(event, StoreEvent::Stalled { .. }), "{event:?}");
}

#[test]
fn a_full_disk_delays_unreported_writes_until_there_is_space() {
    let disk = Disk::mount("4m");
    let store = Store::open(disk.path()).unwrap();
    let log = store.reader().unwrap();
    let started = support::start(store);
    started.store(append(1, 0, 10));
    disk.fill();
    let first = started.submit(big(10));
    expect_stalled(&started);
    let last = started.submit(big(20));
    // Longer than the time between two attempts.
    let silence = started.events.recv_timeout(Duration::from_millis(500));
    assert!(silence.is_err(), "{silence:?}");
    assert_eq!(log.last().unwrap().index, 10);

    disk.make_room();
    assert_eq!(started.event(), StoreEvent::Recovered);
    assert!(matches!(started.event(), StoreEvent::Durable { up_to, .. } if up_to == first));
    started.wait_durable(last);
    assert_eq!(log.last().unwrap().index, 30);
    drop((started, log));
    assert_eq!(scan(disk.path()).unwrap().len(), 30);
}

#[test]
fn a_full_disk_gets_the_ballast_only_if_the_chat_needs_it_and_keeps_some_for_a_start() {
    let disk = Disk::mount("8m");
    let started = open(disk.path());
    let ballast = started.running.ballast();
    ballast.create().and_then(|()| ballast.refill()).unwrap();
    disk.fill();
    started.submit(big(0));
    expect_stalled(&started);
    assert_eq!(disk_usage(disk.path()).unwrap().ballast, 1 << 20);

    ballast.set_needed(true);
    assert_eq!(started.event(), StoreEvent::Recovered);
    let mut last = 0;
    while matches!(started.event(), StoreEvent::Durable { .. }) {
        last += 10;
        started.submit(big(last));
    }
    assert!(last >= 40, "{last} entries");

    drop(started);
    disk.fill();
    assert_eq!(support::salvage(disk.path()).unwrap().last().index, last);
}

#[test]
fn the_ballast_lets_the_database_grow_before_erasures_fill_the_wal() {
    let disk = Disk::mount("16m");
    let started = open(disk.path());
    (0..50).for_each(|batch| started.store(big(10 * batch)));
    drop(started);
    let started = open(disk.path());
    let ballast = started.running.ballast();
    ballast.create().and_then(|()| ballast.refill()).unwrap();
    ballast.set_needed(true);
    // These entries are in the WAL only.
    started.store(big(500));
    started.store(big(510));
    disk.fill();
    let ids = (1..=500).map(|index| started.submit(DiskWrite::Erase(ErasableData::Text(index))));
    started.wait_durable(ids.max().unwrap());
    assert!(disk_usage(disk.path()).unwrap().ballast >= 1 << 19);
}

fn open_with_long_texts(disk: &Disk) -> Started {
    let started = open(disk.path());
    (0..50).for_each(|batch| started.store(big(10 * batch)));
    started
}

fn erase_long_texts(started: &Started) -> u64 {
    (1..=500).map(|index| started.submit(DiskWrite::Erase(ErasableData::Text(index)))).max().unwrap()
}

/// Fills the disk beside a ballast that the chat does not need, and appends until the store stalls. Also returns the write that waits.
fn stall(disk: &Disk, started: Started) -> (Started, u64) {
    // Closing empties the WAL. After a slow checkpoint, it could take more entries than the ballast has room for.
    drop(started);
    let started = open(disk.path());
    let ballast = started.running.ballast();
    ballast.create().and_then(|()| ballast.refill()).unwrap();
    disk.fill();
    let mut ids = (50..).map(|batch| started.submit(big(10 * batch)));
    let waiting = ids.find(|_| matches!(started.event(), StoreEvent::Stalled { .. })).unwrap();
    (started, waiting)
}

#[test]
fn the_ballast_goes_to_erasures_behind_a_stalled_write_although_other_disks_have_room() {
    let disk = Disk::mount("16m");
    let (started, _) = stall(&disk, open_with_long_texts(&disk));
    let last = erase_long_texts(&started);
    assert_eq!(started.event(), StoreEvent::Recovered);
    started.wait_durable(last);
}

#[test]
fn a_full_disk_frees_the_room_of_erased_texts_while_a_write_is_stalled() {
    let disk = Disk::mount("16m");
    let started = open_with_long_texts(&disk);
    started.wait_durable(erase_long_texts(&started));
    let (started, waiting) = stall(&disk, started);
    assert_eq!(started.event(), StoreEvent::Recovered);
    started.wait_durable(waiting);
}

#[test]
fn a_full_disk_can_replace_an_entry_that_follows_long_texts() {
    let disk = Disk::mount("16m");
    let started = open(disk.path());
    (0..50).for_each(|batch| started.store(big(10 * batch)));
    drop(started);
    let started = open(disk.path());
    // Less than the smallest ballast gives.
    disk.leave(512 << 10);
    started.store(DiskWrite::Append { after: 499, entries: vec![Arc::new(entry(2, 500))], committed: 0 });
    drop(started);
    disk.make_room();
    let log = scan(disk.path()).unwrap();
    assert_eq!(log[498..], [sized_entry(1, 499, 8000), entry(2, 500)]);
}

#[test]
fn a_full_disk_takes_more_erasures_than_it_has_room_for_at_once() {
    let disk = Disk::mount("16m");
    let started = open(disk.path());
    (0..100).for_each(|batch| started.store(big(10 * batch)));
    disk.leave(2 << 20);
    let ids = (1..=1000).map(|index| started.submit(DiskWrite::Erase(ErasableData::Text(index))));
    started.wait_durable(ids.max().unwrap());
    drop(started);
    assert!(scan(disk.path()).unwrap().iter().all(|entry| !entry.holds(ErasableData::Text(entry.index))));
}

#[test]
fn dropping_a_store_on_a_full_disk_does_not_wait_for_room_and_loses_no_reported_entry() {
    let disk = Disk::mount("4m");
    let started = open(disk.path());
    started.store(append(1, 0, 10));
    disk.fill();
    started.submit(big(10));
    expect_stalled(&started);
    let dropping = std::thread::spawn(move || drop(started));
    support::wait_until("the store is dropped", || dropping.is_finished());
    dropping.join().unwrap();
    disk.make_room();
    assert_eq!(scan(disk.path()).unwrap(), (1..=10).map(|index| entry(1, index)).collect::<Vec<_>>());
}

#[test]
fn opening_a_store_on_a_full_disk_fails_without_loss() {
    let disk = Disk::mount("4m");
    disk.fill();
    for _ in 0..2 {
        let error = support::open_again(&disk.path().join("data")).unwrap_err();
        assert!(matches!(error, OpenError::Full { .. }), "{error}");
    }
    disk.make_room();
    let dir = disk.path().join("data");
    open(&dir).store(append(1, 0, 10));
    disk.fill();
    let error = support::open_again(&dir).unwrap_err();
    assert!(matches!(error, OpenError::Full { .. }), "{error}");
    disk.make_room();
    assert_eq!(scan(&dir).unwrap().len(), 10);
}

#[test]
fn views_on_a_full_disk_still_answer_and_are_completed_later() {
    let disk = Disk::mount("6m");
    let started = open(disk.path());
    let messages: Index = 10_000;
    started.store(append(1, 0, messages));
    let timeline = Timeline::Channel(1);
    let page = || {
        let query = PageQuery { timeline, before: None, after: None, limit: 1 };
        ask(|reply| started.running.views.page(query, reply))
    };
    disk.fill();
    let update = |index| ViewUpdate { index, timelines: vec![timeline], ..ViewUpdate::default() };
    started.running.views.index((1..=messages).map(update).collect(), messages);
    assert_eq!(page().unwrap().entries, [entry(1, messages)]);
    disk.make_room();
    drop(started);
    let views = fs::metadata(disk.path().join("views.db")).unwrap().len();
    assert!(views > messages * 10, "{views} bytes hold all that was said");
}

#[test]
fn a_read_only_disk_is_refused() {
    let disk = Disk::mount("4m");
    let dir = disk.path().join("data");
    open(&dir).store(append(1, 0, 10));
    disk.remount("ro");
    for dir in [dir.clone(), disk.path().join("new")] {
        let error = support::open_again(&dir).unwrap_err();
        assert!(matches!(error, OpenError::NotWritable { .. }), "{error}");
    }
    disk.remount("rw");
    assert_eq!(scan(&dir).unwrap().len(), 10);
}

const DIR: &str = "PAPO_STORE_FAILING_DIR";

#[test]
fn a_failed_write_stops_the_store_permanently() {
    let dir = tempfile::tempdir().unwrap();
    // A limit on the size of files is the one disk failure that can be produced everywhere: writes beyond it end in EFBIG.
    let mut child = Command::new("sh")
        .args([
            "-c",
            "trap '' XFSZ; ulimit -f 2000; exec \"$0\" --exact disk::the_process_whose_disk_fails --ignored --nocapture",
        ])
        .arg(std::env::current_exe().unwrap())
        .env(DIR, dir.path())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let told: Vec<String> =
        BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok).collect();
    assert!(child.wait().unwrap().success());
    let reported = told.iter().filter_map(|line| line.strip_prefix("durable ")?.parse::<Index>().ok()).max();
    let reported = reported.expect("it went well for a while");
    let failures = told.iter().filter(|line| *line == "failed").count();
    assert_eq!(failures, 1);
    assert!(scan(dir.path()).unwrap().len() as Index >= reported * 10);
}

#[test]
#[ignore = "the program that another test starts"]
fn the_process_whose_disk_fails() {
    let dir = std::env::var(DIR).expect("that test sets it");
    let started = open(Path::new(&dir));
    let mut after = 0;
    loop {
        started.submit(big(after));
        after += 10;
        match started.event() {
            StoreEvent::Durable { up_to, .. } => println!("\ndurable {up_to}"),
            StoreEvent::Failed { kind: DiskErrorKind::Io, .. } => break,
            event => panic!("{event:?}"),
        }
    }
    println!("\nfailed");
    started.submit(big(after));
    let silence = started.events.recv_timeout(Duration::from_millis(500));
    assert!(silence.is_err(), "{silence:?}");
}
