//! Copies the chunks of files, beside the turns, so that a slow or refused file holds up nothing else.
//!
//! Nothing is written for a chunk that the chat has lost. The head keeps listing it as owed, and it is asked for again and again.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use papo_protocol::FileId;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::fetch::Fetched;
use super::head::Need;
use super::{Archiver, RETRY_PAUSE, Source};
use crate::format::MAX_OWED;
use crate::objects::or_damage;
use crate::{Archive, ChunkRef, Error, Fault, PARALLEL, in_parallel};

/// For how long a job starts further chunks.
const JOB_TIME: Duration = Duration::from_secs(1);
/// More chunks than a job copies in that time.
const JOB_CHUNKS: usize = 1024;
/// Chunks that take longer together fill the line, so fewer are sent at a time.
const SLOW_BATCH: Duration = Duration::from_millis(1500);
/// How often the chat is asked for lost chunks, and for how many of them. Each may cost a request to its bucket.
const SEARCH_PAUSE: Duration = Duration::from_secs(10);
const SEARCH_CHUNKS: usize = 32;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Reason {
    /// Its entry was confirmed after this time.
    New(WallTime),
    /// An earlier archiver may have copied it after its last head.
    Inherited,
    Damaged,
    /// Neither the chat nor the archive had it at this time.
    Lost(WallTime),
}

impl Reason {
    const fn lost_at(self) -> Option<WallTime> {
        if let Self::Lost(time) = self { Some(time) } else { None }
    }
}

struct Failure {
    text: String,
    is_refusal: bool,
    retry_at: WallTime,
}

#[derive(Default)]
pub(super) struct Files {
    owed: BTreeMap<Index, (ChunkRef, Reason)>,
    /// The last entry whose chunk was noted, which may not be in a piece yet.
    noted: Index,
    /// When a turn last fetched the chat's newest entry.
    current_at: WallTime,
    failures: BTreeMap<FileId, Failure>,
    /// After a job that has only failed again, one chunk of the failed files is tried from this time on.
    probe_at: Option<WallTime>,
    /// When lost chunks are asked for next.
    search_at: WallTime,
    /// How many chunks are sent at a time.
    window: usize,
}

impl Files {
    pub(super) fn inherit(owed: Vec<ChunkRef>) -> Self {
        let owed = owed.into_iter().map(|chunk| (chunk.index, (chunk, Reason::Inherited))).collect();
        Self { owed, window: 1, ..Self::default() }
    }

    /// Owes the chunks of the entries after `stored`. Returns whether there are any, and no turn has fetched those entries before.
    pub(super) fn note_entries(&mut self, fetched: &Fetched, stored: Index, now: WallTime) -> bool {
        let noted = self.noted;
        let new = fetched.chunks.iter().filter(|chunk| chunk.index > noted);
        self.owed.extend(new.map(|chunk| (chunk.index, (*chunk, Reason::New(self.current_at)))));
        let end = fetched.end.map_or(0, |end| end.index);
        self.noted = noted.max(end);
        if fetched.page.is_current && end.max(stored) >= fetched.page.applied {
            self.current_at = now;
        }
        noted <= stored && !fetched.chunks.is_empty()
    }

    /// Makes the next turn owe the chunks of these entries anew.
    pub(super) fn forget_entries_after(&mut self, last: Index) {
        for (chunk, _) in self.owed.split_off(&(last + 1)).values() {
            self.failures.remove(&chunk.file);
        }
        self.noted = last;
        self.current_at = WallTime::UNIX_EPOCH;
    }

    pub(super) fn note_damage(&mut self, chunk: ChunkRef) {
        self.owed.insert(chunk.index, (chunk, Reason::Damaged));
    }

    /// Gives up a chunk that is to be erased.
    pub(super) fn cancel(&mut self, chunk: &ChunkRef) {
        self.owed.remove(&chunk.index);
        self.failures.remove(&chunk.file);
    }

    pub(super) fn indices(&self) -> BTreeSet<Index> {
        self.owed.keys().copied().collect()
    }

    pub(super) fn for_head(&self, last: Index) -> Vec<ChunkRef> {
        self.owed.range(..=last).map(|(_, (chunk, _))| *chunk).take(MAX_OWED).collect()
    }

    /// How old the oldest owed chunk may be, if there is any. Lost ones do not count.
    pub(super) fn waited(&self, now: WallTime) -> Option<Duration> {
        self.owed.values().find_map(|(_, reason)| match reason {
            Reason::New(since) => Some(Duration::from_nanos(now.nanos_after(*since).max(0).cast_unsigned())),
            Reason::Inherited | Reason::Damaged => Some(Duration::MAX),
            Reason::Lost(_) => None,
        })
    }

    fn lost(&self) -> impl Iterator<Item = (ChunkRef, Reason)> {
        self.owed.values().filter(|(_, reason)| reason.lost_at().is_some()).copied()
    }

    pub(super) fn is_refused(&self) -> bool {
        self.failures.values().any(|failure| failure.is_refusal)
    }

    pub(super) fn problem(&self) -> Option<&str> {
        let failure = self.failures.values().next().map(|failure| failure.text.as_str());
        let is_doubtful =
            self.owed.values().any(|(_, reason)| matches!(reason, Reason::Inherited | Reason::Damaged));
        failure.or(is_doubtful.then_some("files may be missing or damaged, and are being copied again"))
    }
}

/// Some chunks to copy.
pub(super) struct Copying {
    chunks: Vec<(ChunkRef, Reason)>,
    window: usize,
}

pub(super) struct Copied {
    /// The size of each object, or `None` for a lost chunk.
    results: Vec<(ChunkRef, Result<Option<u64>, Error>)>,
    window: usize,
}

impl Copying {
    pub(super) fn run(mut self, archive: &Archive, source: &mut dyn Source) -> Copied {
        let began = Instant::now();
        let mut results = Vec::new();
        while !self.chunks.is_empty() && began.elapsed() < JOB_TIME {
            let count = self.window.min(self.chunks.len());
            let (batch, reasons): (Vec<_>, Vec<_>) = self.chunks.drain(..count).unzip();
            let read = source.chunks(&batch);
            let sending = Instant::now();
            let stored = in_parallel(batch.iter().zip(reasons).zip(read), |((chunk, reason), bytes)| {
                (*chunk, store(archive, chunk, reason, bytes))
            });
            self.fit_window(&batch, sending.elapsed());
            for (failed, _) in stored.iter().filter(|(_, result)| result.is_err()) {
                self.chunks.retain(|(chunk, _)| chunk.file != failed.file);
            }
            results.extend(stored);
        }
        Copied { results, window: self.window }
    }

    fn fit_window(&mut self, batch: &[ChunkRef], took: Duration) {
        if took > SLOW_BATCH {
            self.window = (batch.len() / 2).max(1);
        } else if took < SLOW_BATCH / 2 {
            self.window = (batch.len() * 2).clamp(self.window, PARALLEL);
        }
    }
}

fn store(
    archive: &Archive,
    chunk: &ChunkRef,
    reason: Reason,
    bytes: Result<Option<Vec<u8>>, String>,
) -> Result<Option<u64>, Error> {
    if reason.lost_at().is_some() && !matches!(bytes, Ok(Some(_))) {
        return Ok(None);
    }
    // A whole object is never replaced, because the chat may have erased or lost its bytes since.
    let has_no_bytes = bytes.as_ref().is_ok_and(|bytes| bytes.as_ref().is_none_or(Vec::is_empty));
    if has_no_bytes || !matches!(reason, Reason::New(_)) {
        match or_damage(archive.verify(&chunk.name()))? {
            Ok(size) => return Ok(Some(size)),
            // Nothing can repair this object, and it would fail every restore.
            Err(damage) if damage.fault != Fault::Missing && bytes == Ok(None) => {
                archive.place.remove(&chunk.name())?;
            }
            Err(_) => {}
        }
    }
    bytes.map_err(Error::Chat)?.map(|bytes| archive.put(&chunk.name(), &bytes)).transpose()
}

impl Archiver {
    /// The files that the chat has lost, and of which the archive lacks a part too.
    pub fn lost_files(&self) -> BTreeSet<FileId> {
        self.files.lost().map(|(chunk, _)| chunk.file).collect()
    }

    pub(super) fn copying(&self) -> Option<Copying> {
        let files = &self.files;
        // In a full place, the room that erasing makes goes to the messages first.
        if self.is_stuck {
            return None;
        }
        let retry_at = |chunk: &ChunkRef| files.failures.get(&chunk.file).map(|failure| failure.retry_at);
        let mut chunks: Vec<_> = files
            .owed
            .values()
            .filter(|(chunk, reason)| reason.lost_at().is_none() && retry_at(chunk) <= Some(self.now))
            .copied()
            .collect();
        chunks.sort_by_key(|(chunk, _)| retry_at(chunk));
        if let Some(time) = files.probe_at {
            let untried = chunks.partition_point(|(chunk, _)| retry_at(chunk).is_none());
            chunks.truncate(untried + usize::from(self.now >= time));
        }
        chunks.truncate(JOB_CHUNKS);
        if chunks.is_empty() && self.now >= files.search_at {
            chunks.extend(files.lost());
            chunks.sort_by_key(|(_, reason)| reason.lost_at());
            chunks.truncate(SEARCH_CHUNKS);
        }
        (!chunks.is_empty()).then_some(Copying { chunks, window: files.window })
    }

    fn note_lost(&mut self, chunk: ChunkRef) {
        let before = self.files.owed.insert(chunk.index, (chunk, Reason::Lost(self.now)));
        if before.is_some_and(|(_, reason)| reason == Reason::Damaged) {
            self.inventory.forget(&chunk.name());
            self.writer.note_change(Need::Soon, self.now);
        }
        self.files.failures.remove(&chunk.file);
    }

    pub(super) fn copied(&mut self, mut copied: Copied) {
        self.files.window = copied.window;
        // A file has failed if any of its chunks has, so the failures are noted last.
        copied.results.sort_by_key(|(_, result)| result.is_err());
        let failed_before: BTreeSet<_> = self.files.failures.keys().copied().collect();
        let is_in_vain =
            copied.results.iter().all(|(chunk, it)| it.is_err() && failed_before.contains(&chunk.file));
        self.files.probe_at = is_in_vain.then(|| self.now.plus(RETRY_PAUSE));
        if copied.results.iter().all(|(_, result)| matches!(result, Ok(None))) {
            self.files.search_at = self.now.plus(SEARCH_PAUSE);
        }
        for (chunk, result) in copied.results {
            match result {
                // The chunk was erased while it was copied.
                _ if !self.files.owed.contains_key(&chunk.index) => self.discard(chunk.name()),
                Ok(None) => self.note_lost(chunk),
                Ok(Some(size)) => {
                    self.files.cancel(&chunk);
                    self.inventory.add(chunk.name(), size);
                    self.writer.note_change(Need::Sometime, self.now);
                }
                Err(error) => {
                    // The chat has found the chunk again, so it is owed like any other.
                    if self.files.owed[&chunk.index].1.lost_at().is_some() {
                        self.files.note_damage(chunk);
                    }
                    // A first failure is often that of a coordinator, whose successor has the chunk.
                    let pause = if failed_before.contains(&chunk.file) { RETRY_PAUSE } else { JOB_TIME / 2 };
                    let failure = Failure {
                        text: format!("file {} cannot be copied: {error}", chunk.file),
                        is_refusal: matches!(error, Error::Place(_)),
                        retry_at: self.now.plus(pause),
                    };
                    self.writer.must_check |= failure.is_refusal;
                    self.files.failures.insert(chunk.file, failure);
                }
            }
        }
    }
}
