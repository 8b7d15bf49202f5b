//! Writes a history straight to the disk of a stopped servidor, which is much faster than requests.

use std::path::Path;
use std::sync::{Arc, mpsc};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{DiskWrite, Entry, Index, Vote};
use papo_service::{Failure, wall_time};
use papo_store::{Store, StoreEvent, StoreThreads};
use serde::{Deserialize, Serialize};

use crate::Bench;
use crate::generator::{Generator, PAGE, Team, disk_of};

/// A day in nanoseconds.
pub(crate) const DAY: i64 = 24 * 3600 * 1_000_000_000;
/// The time from the first message to the last.
pub(crate) const SPAN: i64 = 3652 * DAY;
/// The most pages with reactions, which are spread over the history.
const PAGES_WITH_REACTIONS: u64 = 20;
/// The most unread messages in each of the reader's conversations.
const UNREAD: u64 = 100;
/// The messages that the team writes after the manager has last read everything.
const WEEKEND: u64 = 5_000;
/// How many entries are written at once.
const BATCH: usize = 10_000;

/// What the measurements need to know of a history.
#[derive(Serialize, Deserialize)]
pub(crate) struct History {
    pub(crate) messages: u64,
    pub(crate) text_bytes: u64,
    /// The index of the last entry.
    pub(crate) last: Index,
    /// When it begins. Its messages are spread evenly over the [`SPAN`] from there.
    pub(crate) begin: WallTime,
    /// The unread messages in each of the reader's conversations.
    pub(crate) unread: u64,
    /// The index after each page that has reactions.
    pub(crate) pages: Vec<Index>,
}

/// Makes the disk of `servidor-1` with ten years of history. They end two days ago, so that no request id is remembered.
pub(crate) fn create(bench: &Bench, data: &Path, messages: u64) -> Result<History, Failure> {
    let pages = (messages / 5_000).clamp(1, PAGES_WITH_REACTIONS);
    let unread = (messages / 10_000).clamp(1, UNREAD);
    let begin = wall_time().shifted(-SPAN - 2 * DAY);
    let (team, founding) = Team::found(bench.settings.team(), begin);
    let all_unread = unread * team.conversations();
    let messages = messages.max(pages * PAGE + all_unread);
    // The last message may get two replies, which must not be in the future.
    let step = SPAN / (messages.cast_signed() + 2);
    let mut generator = Generator::after(founding.last().expect("it is founded"), &team, step);

    let mut disk = Disk::found(data, founding)?;
    let mut after_pages = Vec::new();
    let mut last_read = (messages - all_unread).checked_sub(WEEKEND);
    for page in 1..=pages {
        after_pages.push(generator.page_with_reactions());
        while generator.messages < (messages - all_unread) * page / pages {
            generator.talk();
            if last_read.take_if(|at| generator.messages >= *at).is_some() {
                generator.mark_all_read();
            }
            disk.keep_up(bench, &mut generator)?;
        }
    }
    (0..unread).for_each(|_| generator.unread());
    disk.finish(&mut generator)?;
    let Generator { messages, text_bytes, last, .. } = generator;
    Ok(History { messages, text_bytes, last, begin, unread, pages: after_pages })
}

/// Makes the disk of `servidor-1` with this log.
pub(crate) fn write(data: &Path, entries: Vec<Arc<Entry>>) -> Result<(), Failure> {
    Disk::found(data, entries)?.wait()
}

/// Adds messages at the time of the last entry, each with its request id. Returns the last index.
pub(crate) fn extend(bench: &Bench, data: &Path, team: &Team, messages: u64) -> Result<Index, Failure> {
    let store = Store::open(data).map_err(Failure::disk)?;
    let last = store.reader().and_then(|log| log.read(store.last().index, 1, 0)).map_err(Failure::disk)?;
    let last = last.first().ok_or_else(|| Failure::failed("the log is empty"))?;
    let (mut disk, mut generator) = (Disk::start(store)?, Generator::after(last, team, 0));
    for _ in 0..messages {
        generator.post();
        disk.keep_up(bench, &mut generator)?;
    }
    disk.finish(&mut generator)?;
    Ok(generator.last)
}

/// Copies a disk for the servidor with this number.
pub(crate) fn copy(from: &Path, to: &Path, servidor: u64) -> Result<(), Failure> {
    papo_kit::copy(from, to).map_err(|error| Failure::disk(format!("{}: {error}", to.display())))?;
    let mut disk = Disk::start(Store::open(to).map_err(Failure::disk)?)?;
    disk.submit(DiskWrite::ReplaceDiskId(disk_of(servidor)));
    disk.wait()
}

struct Disk {
    threads: StoreThreads,
    events: mpsc::Receiver<StoreEvent>,
    submitted: u64,
    durable: u64,
}

impl Disk {
    fn found(data: &Path, founding: Vec<Arc<Entry>>) -> Result<Self, Failure> {
        let mut disk = Self::start(Store::open(data).map_err(Failure::disk)?)?;
        disk.submit(DiskWrite::ReplaceDiskId(disk_of(1)));
        disk.submit(DiskWrite::Vote(Vote { epoch: 1, candidate: "servidor-1".to_owned() }));
        disk.append(founding);
        Ok(disk)
    }

    fn start(store: Store) -> Result<Self, Failure> {
        let (sender, events) = mpsc::channel();
        let threads = store.start(move |event| drop(sender.send(event))).map_err(Failure::disk)?;
        Ok(Self { threads, events, submitted: 0, durable: 0 })
    }

    fn submit(&mut self, write: DiskWrite) {
        self.submitted += 1;
        self.threads.writer.submit(self.submitted, write);
    }

    fn append(&mut self, entries: Vec<Arc<Entry>>) {
        if let (Some(first), Some(last)) = (entries.first(), entries.last()) {
            let (after, committed) = (first.index - 1, last.index);
            self.submit(DiskWrite::Append { after, entries, committed });
        }
    }

    fn take(&mut self, generator: &mut Generator<'_>) {
        self.append(std::mem::take(&mut generator.entries));
        for erasure in generator.erasures.drain(..) {
            self.submit(DiskWrite::Erase(erasure));
        }
    }

    /// Writes a full batch, while the next one is generated.
    fn keep_up(&mut self, bench: &Bench, generator: &mut Generator<'_>) -> Result<(), Failure> {
        if generator.entries.len() >= BATCH {
            bench.go_on()?;
            self.wait()?;
            self.take(generator);
        }
        Ok(())
    }

    fn finish(mut self, generator: &mut Generator<'_>) -> Result<(), Failure> {
        self.take(generator);
        self.wait()
    }

    fn wait(&mut self) -> Result<(), Failure> {
        while self.durable < self.submitted {
            match self.events.recv() {
                Ok(StoreEvent::Durable { up_to, .. }) => self.durable = up_to,
                event => return Err(Failure::disk(format!("the history cannot be written: {event:?}"))),
            }
        }
        Ok(())
    }
}
