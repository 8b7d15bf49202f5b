//! Replays an archive up to a time: into memory to check it, or onto a disk to restore it.

mod disk;
mod downloads;
mod fork;
mod patience;
mod uploads;

use std::collections::{BTreeMap, BTreeSet};

use papo_chat::{ApplyResult, ChatState};
use papo_protocol::clock::WallTime;
use papo_protocol::consequences::MergeRule;
use papo_protocol::log::{Blob, ClusterId, Entry, ErasableData, Index, Payload};
use papo_protocol::{FileId, ForkStep, HistoryDigest, Operation, Outcome};

use self::disk::{Disk, failed};
pub use self::downloads::Downloads;
use self::downloads::KeptChunks;
pub use self::fork::Target;
pub use self::patience::{Outage, Patience};
pub use self::uploads::FilesBucket;
use self::uploads::Uploads;
use crate::format::Head;
use crate::inspection::Erasures;
use crate::objects::or_damage;
use crate::reader::Reader;
use crate::{Archive, ChunkRef, Damage, Error, Fault, PARALLEL, in_parallel, random};

/// How many entries are read before the chunks among them.
const BATCH: usize = 1024;

/// What to restore.
#[derive(Clone, Copy, Debug, Default)]
pub struct Plan {
    /// Leaves out what was written after this time.
    pub until: Option<WallTime>,
    /// Whether what is readable will do.
    pub is_partial: bool,
}

/// What was restored, or could be.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The last entry.
    pub index: Index,
    /// Its time.
    pub until: WallTime,
    /// The digest at that entry.
    pub digest: HistoryDigest,
    /// The earliest time that can be restored.
    pub earliest: WallTime,
    /// How many later entries the archive has.
    pub left_out: u64,
    /// What these have withdrawn or erased, and when.
    pub withdrawals: Vec<(WallTime, String)>,
    /// How many entries lack a text or a name that only a later entry erases, and the time of the last such erasure.
    pub erased_early: Option<(u64, WallTime)>,
    /// The files that lack bytes, with their names. They are left out, or shown as lost.
    pub lost_files: BTreeSet<String>,
    /// Damage that was no obstacle to this plan.
    pub damage: Vec<Damage>,
}

/// What a restore or a check is working on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// The chunks that an earlier attempt has left.
    EarlierDownloads,
    /// The entries to restore, with their chunks.
    Entries,
    /// The entries that the plan leaves out.
    LaterEntries,
    /// The chunks that the original had in a bucket.
    Files,
}

/// How far a step is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Count {
    /// How many items are done.
    pub done: u64,
    /// How many there are at most.
    pub total: u64,
}

type Progress<'a> = &'a mut dyn FnMut(Step, Count);

/// Reads all that [`restore`] would, and writes nothing.
///
/// # Errors
/// If restoring would fail because of the archive.
pub fn check(archive: &Archive, plan: Plan, progress: Progress<'_>) -> Result<Report, Error> {
    let (mut replay, mut chat) = (Replay::open(archive, plan)?, ChatState::new());
    replay.run(&mut chat, progress)?;
    replay.lost_files(&chat).map(|_| replay.report)
}

/// Makes the disk of a servidor.
///
/// # Errors
/// The directory then holds a part of the chat, on which no servidor must start.
pub fn restore(
    archive: &Archive,
    plan: Plan,
    target: &Target<'_>,
    progress: Progress<'_>,
) -> Result<Report, Error> {
    make_disk(Replay::open(archive, plan)?, target, ClusterId(random()), progress)
}

/// Like [`restore`], but uses what earlier attempts have left in `downloads`, and adds to it.
///
/// # Errors
/// Call [`Downloads::keep_chunks_of`] and delete the directory before the next attempt.
pub fn resume(
    archive: &Archive,
    plan: Plan,
    target: &Target<'_>,
    downloads: &Downloads,
    progress: Progress<'_>,
) -> Result<Report, Error> {
    let archive = downloads.caching(archive);
    let mut replay = Replay::open(&archive, plan)?;
    replay.kept = Some(downloads.chunks(replay.head.history, progress).map_err(failed)?);
    let history = match target.bucket {
        Some(_) => downloads.history().map_err(failed)?,
        None => ClusterId(random()),
    };
    make_disk(replay, target, history, progress)
}

fn make_disk(
    mut replay: Replay<'_>,
    target: &Target<'_>,
    history: ClusterId,
    progress: Progress<'_>,
) -> Result<Report, Error> {
    // The bucket is asked first, so that wrong settings show before the log is downloaded.
    let uploads = target.bucket.map(|bucket| Uploads::begin(bucket, history)).transpose()?;
    let mut disk = Disk::create(target)?;
    replay.run(&mut disk, progress)?;
    fork::fork(&mut replay, &mut disk, target, history, uploads, progress)?;
    disk.close()?;
    if let Some(kept) = replay.kept {
        kept.discard().map_err(failed)?;
    }
    Ok(replay.report)
}

/// Where the entries go.
trait Sink {
    /// Whether it wants the chunks that belong in a bucket to be read with their entries.
    const READS_ALL_CHUNKS: bool;

    /// Returns what the entry erases.
    fn append(&mut self, entry: Entry) -> Result<Vec<ErasableData>, Error>;

    /// Starts to store the chunks that were appended, so that the next attempt finds them if this one dies.
    fn store_chunks(&mut self) -> Result<(), Error> {
        Ok(())
    }

    fn chat(&self) -> &ChatState;
}

impl Sink for ChatState {
    const READS_ALL_CHUNKS: bool = true;

    fn append(&mut self, entry: Entry) -> Result<Vec<ErasableData>, Error> {
        Ok(self.apply(&entry).erasures().collect())
    }

    fn chat(&self) -> &ChatState {
        self
    }
}

struct Replay<'a> {
    archive: &'a Archive,
    plan: Plan,
    head: Head,
    reader: Reader<'a>,
    kept: Option<KeptChunks>,
    /// Why the end of the log is not known.
    broken_off: Option<Damage>,
    /// The first entry after `plan.until`.
    later: Option<Entry>,
    /// Chunks without bytes, with the times of their entries. They matter only if no later entry erases them.
    lost: BTreeMap<Index, (ChunkRef, WallTime, Option<Damage>)>,
    /// The files with a chunk that was erased before it was copied.
    erased_files: BTreeSet<FileId>,
    /// Entries that lack something, although no entry so far has erased it. The archiver came too late for them.
    blanks: Erasures,
    report: Report,
}

impl<'a> Replay<'a> {
    fn open(archive: &'a Archive, plan: Plan) -> Result<Self, Error> {
        let (head, broken_off) = archive.open()?;
        if !plan.is_partial && plan.until.is_some_and(|until| until.as_micros() < head.horizon.as_micros()) {
            return Err(Error::Erased(head.horizon));
        }
        let (reader, (later, lost, erased_files, blanks, report)) =
            (Reader::new(archive, &head), Default::default());
        Ok(Self {
            archive,
            plan,
            head,
            reader,
            kept: None,
            broken_off,
            later,
            lost,
            erased_files,
            blanks,
            report,
        })
    }

    fn run<S: Sink>(&mut self, sink: &mut S, progress: Progress<'_>) -> Result<(), Error> {
        let is_wanted = |entry: &Entry| entry.chunk().is_some_and(|it| S::READS_ALL_CHUNKS || !it.in_bucket);
        let mut has_more = true;
        let total = self.head.last.index;
        progress(Step::Entries, Count { done: 0, total });
        while has_more {
            let (mut entries, mut chunks) = (Vec::new(), 0);
            while has_more && entries.len() < BATCH && chunks < PARALLEL {
                let entry = self.next()?;
                (has_more, chunks) =
                    (entry.is_some(), chunks + usize::from(entry.as_ref().is_some_and(is_wanted)));
                entries.extend(entry);
            }
            self.load_chunks(entries.iter_mut().filter(|entry| is_wanted(entry)))?;
            for entry in entries {
                for erased in sink.append(entry)? {
                    self.blanks.remove(erased.index());
                    if let ErasableData::Text(index) = erased {
                        self.report.damage.extend(self.lost.remove(&index).and_then(|(.., damage)| damage));
                    }
                }
                self.reader.compare(sink.chat())?;
            }
            sink.store_chunks()?;
            progress(Step::Entries, Count { done: sink.chat().last_applied(), total });
        }
        self.end(sink.chat(), progress)
    }

    /// The next entry to restore.
    fn next(&mut self) -> Result<Option<Entry>, Error> {
        let Some(entry) = self.read()? else { return Ok(None) };
        if entry.index == 1 {
            self.report.earliest = entry.time.max(self.head.horizon);
        }
        // Times are shown in microseconds, and the time that a message shows must include it.
        if self.plan.until.is_some_and(|until| entry.time.as_micros() > until.as_micros()) {
            if let Payload::Fork(ForkStep::Begin { .. }) = entry.payload {
                return Err(Error::RestoredBefore(entry.time));
            }
            self.later = Some(entry);
            return Ok(None);
        }
        if self.plan.until.is_some() && entry.clone().take_plaintexts().contains(&None) {
            self.blanks.insert(ErasableData::Text(entry.index));
        }
        Ok(Some(entry))
    }

    fn read(&mut self) -> Result<Option<Entry>, Error> {
        Ok(or_damage(self.reader.next())?.unwrap_or_else(|damage| {
            self.broken_off = Some(damage);
            None
        }))
    }

    /// Gives chunks their bytes. One that is missing or damaged keeps its digest, so that a copy can be put back.
    fn load_chunks<'e>(&mut self, entries: impl Iterator<Item = &'e mut Entry>) -> Result<(), Error> {
        let archive = self.archive;
        let chunks = entries.filter_map(|entry| {
            let chunk = ChunkRef::of(entry)?;
            let kept = self.kept.as_ref().and_then(|kept| kept.take(&chunk, entry.chunk()?.digest()));
            Some((chunk, entry, kept))
        });
        let results = in_parallel(chunks, |(chunk, entry, kept)| {
            (chunk, entry, kept.map_or_else(|| archive.get(&chunk.name()), Ok))
        });
        for (chunk, entry, read) in results {
            let digest = entry.chunk().and_then(|it| it.digest());
            let fits = |it: &Blob| {
                it.0.len() == chunk.len as usize && digest.is_none_or(|digest| digest == it.digest())
            };
            match or_damage(read)?.map(|bytes| Blob(bytes.into())) {
                Ok(bytes) if fits(&bytes) => {
                    if let (Some(kept), None) = (&mut self.kept, digest) {
                        kept.record_digest(&chunk, &bytes).map_err(failed)?;
                    }
                    entry.set_bytes(Some(bytes));
                }
                Err(damage) => {
                    let is_owed = damage.fault == Fault::Missing && self.head.owes(&chunk);
                    self.lost.insert(chunk.index, (chunk, entry.time, (!is_owed).then_some(damage)));
                }
                Ok(_) => {
                    self.lost.insert(chunk.index, (chunk, entry.time, None));
                    self.erased_files.insert(chunk.file);
                    entry.erase_text();
                }
            }
        }
        Ok(())
    }

    /// Decides whether the log has reached far enough, and reads what it leaves out.
    fn end(&mut self, chat: &ChatState, progress: Progress<'_>) -> Result<(), Error> {
        let (index, until) = (chat.last_applied(), chat.time());
        let has_arrived =
            self.later.is_some() || self.plan.until.is_some_and(|it| it.as_micros() == until.as_micros());
        self.require_chunks()?;
        match (&self.later, self.broken_off.clone()) {
            (Some(first), _) if index == 0 => return Err(Error::BeforeBeginning(first.time)),
            (_, Some(damage)) if index == 0 || !(has_arrived || self.plan.is_partial) => {
                return Err(self.incomplete(damage, (index > 0).then_some(until)));
            }
            _ => {}
        }
        let (digest, left_out) = (chat.digest(), self.head.last.index - index);
        self.report = Report { index, until, digest, left_out, ..std::mem::take(&mut self.report) };
        let mut future = None;
        while let Some(entry) = self.later.take() {
            let future = future.get_or_insert_with(|| chat.clone());
            let (withdrawal, result) = (future.withdrawal(&entry), future.apply(&entry));
            if result.outcome == Outcome::Done
                && result.retry_of.is_none()
                && !concerns_only_later(&entry, &result, index)
            {
                self.report.withdrawals.extend(withdrawal.map(|what| (entry.time, what)));
            }
            for _ in result.erasures().filter(|erased| self.blanks.remove(erased.index())) {
                self.report.erased_early =
                    Some((self.report.erased_early.map_or(1, |(count, _)| count + 1), entry.time));
            }
            progress(Step::LaterEntries, Count { done: entry.index - index, total: left_out });
            self.later = self.read()?;
        }
        self.report.damage.extend(self.broken_off.take());
        Ok(())
    }

    fn require_chunks(&self) -> Result<(), Error> {
        match self.lost.values().find_map(|(_, time, damage)| Some((time, damage.clone()?))) {
            Some((time, damage)) if !self.plan.is_partial => {
                Err(self.incomplete(damage, Some(time.shifted(-1000))))
            }
            _ => Ok(()),
        }
    }

    fn incomplete(&self, damage: Damage, until: Option<WallTime>) -> Error {
        Error::Incomplete { damage, until, needs_partial: until < Some(self.head.horizon) }
    }

    /// Reports the files that lack a chunk, once all chunks are read. Returns those that cannot be shown as lost.
    fn lost_files(&mut self, chat: &ChatState) -> Result<BTreeSet<FileId>, Error> {
        self.require_chunks()?;
        let files: BTreeSet<_> = self.lost.values().map(|(chunk, ..)| chunk.file).collect();
        let described =
            files.iter().filter_map(|id| Some(format!("{id} {:?}", chat.files.file_info(*id)?.name)));
        self.report.lost_files.extend(described);
        self.report.damage.extend(self.lost.values().filter_map(|(.., damage)| damage.clone()));
        let can_stay = |file: &FileId| {
            let is_complete = chat.files.file_progress(*file).is_some_and(|(_, is_complete)| is_complete);
            is_complete && !self.erased_files.contains(file)
        };
        Ok(files.into_iter().filter(|file| !can_stay(file)).collect())
    }
}

/// Whether an entry only changes a message, or replaces a text, that was written after the entry `last`. Neither comes back.
fn concerns_only_later(entry: &Entry, result: &ApplyResult, last: Index) -> bool {
    let Some(operation) = entry.payload.operation() else { return false };
    let effects = operation.handler().effects(&entry.author);
    let only_replaces = matches!(&effects.decisions[..], [only] if only.merge_rule == MergeRule::Set && !effects.is_confidential);
    let oldest_erased = result.erasures().map(|erased| erased.index()).min().filter(|_| only_replaces);
    // A scheduled message is no target, because it is in no conversation.
    let is_scheduled = matches!(operation, Operation::ScheduleMessage(_) | Operation::Unschedule(_));
    let ended = effects.decisions.first().filter(|_| is_scheduled).and_then(|it| it.thing.entry);
    oldest_erased.or(ended).or(operation.handler().target_entry()).is_some_and(|index| index > last)
}
