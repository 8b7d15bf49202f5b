//! Writes that were reported durable survive `kill -9` at any moment, and no write is ever stored in part.
//!
//! This test runs its own program again as the process that is killed. Both derive the same writes from the same seed. So the surviving
//! process knows which states the log may be in: those after some number of whole writes, no fewer than were reported.

use std::io::{BufRead, BufReader, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;

use papo_protocol::log::{DiskWrite, Entry, Epoch, Index, Vote};
use papo_store::StoreEvent;

use crate::support::{open, open_again, sized_entry};

const DIR: &str = "PAPO_STORE_CRASH_DIR";
/// How many more writes are always submitted than reported.
const AHEAD: u64 = 20;

const FROM: &str = "PAPO_STORE_CRASH_FROM";

/// The content of the log after some number of writes.
#[derive(Clone, Debug, Default, PartialEq)]
struct State {
    writes: u64,
    /// Epoch and size of each entry.
    entries: Vec<(Epoch, usize)>,
    vote: Vote,
}

impl State {
    fn after(writes: u64) -> Self {
        let mut state = Self::default();
        while state.writes < writes {
            state.next();
        }
        state
    }

    /// Carries out one more write. Returns how many entries the log keeps, or `None` for a vote.
    fn next(&mut self) -> Option<Index> {
        let number = self.writes;
        self.writes += 1;
        let mut random = Random(number);
        if random.below(20) == 0 {
            self.vote = Vote { epoch: number, candidate: format!("servidor-{}", random.below(5)) };
            return None;
        }
        let length = self.entries.len() as u64;
        let dropped = match random.below(100) {
            0 => random.below(length + 1),
            1..10 => random.below(30).min(length),
            _ => 0,
        };
        let after = length - dropped;
        self.entries.truncate(after as usize);
        // Sometimes a transaction is longer than SQLite's cache, and the WAL is due for a checkpoint.
        let (count, size) = if random.below(150) == 0 { (700, 8_000) } else { (random.below(8), 500) };
        self.entries.extend((0..count).map(|_| (number, 20 + random.below(size) as usize)));
        Some(after)
    }

    /// Like [`State::next`], as a write for the store.
    fn next_write(&mut self) -> DiskWrite {
        match self.next() {
            None => DiskWrite::Vote(self.vote.clone()),
            Some(after) => {
                let indices = after + 1..=self.entries.len() as Index;
                DiskWrite::Append {
                    after,
                    entries: indices.map(|index| Arc::new(self.entry(index))).collect(),
                    committed: 0,
                }
            }
        }
    }

    fn entry(&self, index: Index) -> Entry {
        let (epoch, size) = self.entries[index as usize - 1];
        sized_entry(epoch, index, size)
    }
}

/// The same numbers for the same seed (SplitMix64).
struct Random(u64);

impl Random {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % limit
    }
}

#[test]
fn reported_entries_survive_a_kill_and_none_is_incomplete() {
    let dir = tempfile::tempdir().unwrap();
    let mut state = State::default();
    let mut longest = 0;
    for round in 0..papo_fuzz::seed_count(15) {
        let reported = write_until_killed(dir.path(), state.writes, 1 + Random(round).below(60));
        state = State::after(found(dir.path(), reported));
        longest = longest.max(state.entries.len());
    }
    assert!(papo_fuzz::has_few_seeds() || longest > 1_000, "the rounds got somewhere");
}

/// Lets a process continue after `from` writes, kills it once it has reported `patience` times, and returns the last write reported.
fn write_until_killed(dir: &Path, from: u64, patience: u64) -> u64 {
    let mut child = Command::new(std::env::current_exe().unwrap())
        .args(["--exact", "crash::the_process_that_is_killed", "--ignored", "--nocapture"])
        .env(DIR, dir)
        .env(FROM, from.to_string())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines();
    let mut reported = from;
    let mut reports = 0;
    // Reports that are still in the pipe were made before the kill.
    for line in lines.map_while(Result::ok) {
        if let Some(number) = line.strip_prefix("durable ") {
            reported = number.parse().unwrap();
            reports += 1;
        }
        if reports == patience {
            // SIGKILL.
            child.kill().unwrap();
        }
    }
    child.wait().unwrap();
    assert!(reports >= patience, "the process wrote until it was killed");
    reported
}

/// Returns after how many writes, no fewer than `reported`, the log is in this state.
fn found(dir: &Path, reported: u64) -> u64 {
    let store = open_again(dir).unwrap();
    let mut entries = Vec::new();
    store.reader().unwrap().scan(1, |entry| entries.push(entry)).unwrap();
    let mut expected = State::after(reported);
    while expected.writes <= reported + AHEAD + 1 {
        let same = expected.vote == *store.vote()
            && expected.entries.len() == entries.len()
            && entries.iter().all(|entry| entry.epoch == expected.entries[entry.index as usize - 1].0);
        if same {
            assert!(entries.iter().all(|entry| *entry == expected.entry(entry.index)));
            return expected.writes;
        }
        expected.next();
    }
    panic!("{} entries, which is not the outcome of any number of writes from {reported} on", entries.len());
}

#[test]
#[ignore = "the program that another test starts"]
fn the_process_that_is_killed() {
    let [dir, from] = [DIR, FROM].map(|name| std::env::var(name).expect("that test sets it"));
    let mut state = State::after(from.parse().unwrap());
    let started = open(Path::new(&dir));
    let mut out = std::io::stdout();
    // Stays some writes ahead of the disk.
    let mut durable = state.writes;
    loop {
        while state.writes < durable + AHEAD {
            let write = state.next_write();
            started.running.writer.submit(state.writes, write);
        }
        let StoreEvent::Durable { up_to, .. } = started.event() else { panic!("the disk is well") };
        durable = up_to;
        if writeln!(out, "durable {up_to}").and_then(|()| out.flush()).is_err() {
            return;
        }
    }
}
