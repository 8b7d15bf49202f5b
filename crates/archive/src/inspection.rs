//! Replays an archive to find damage, leftovers, and what is due to be erased. It only reads, so it runs beside the archiver.
//!
//! Only applying an entry shows what it erases. Finding that here keeps the chat's state out of the archiver, which can
//! therefore copy from its first second on.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};

use crate::archiver::FULL_PIECE;
use crate::archiver::fetch::fetch;
use crate::format::{Head, PieceRef, parse_chunk_name, take_entry};
use crate::objects::{Sizes, or_damage};
use crate::place::UNFINISHED;
use crate::reader::Reader;
use crate::replay::Replay;
use crate::{Archive, ChunkRef, Damage, Error, Fault, Source};

/// Each chunk is read by one of at most this many verifications in a row. For the others, its size must do.
const MOST_ROUNDS: u64 = 30;
/// A verification keeps an erasure waiting for this part of its delay. Each interruption costs another replay of the log.
const READING_SHARE: u32 = 120;

/// An inspection that is due.
pub(crate) struct Inspection {
    pub(crate) head: Head,
    /// The entries whose chunks are not copied yet.
    pub(crate) owed: BTreeSet<Index>,
    /// Objects that are read in any case.
    pub(crate) suspects: BTreeSet<String>,
    /// The files that are read besides those.
    pub(crate) verification: Option<Verification>,
    pub(crate) erase_after: Duration,
    pub(crate) erase_before: WallTime,
    /// Whether to look for deleted files in the entries that the archive lacks, because it may have no room for them.
    pub(crate) reads_ahead: bool,
}

/// The reading of files. On slow storage it gives way to erasing, and the next inspection continues it.
#[derive(Clone, Copy)]
pub(crate) struct Verification {
    pub(crate) began: WallTime,
    /// How much of the files is read.
    pub(crate) bytes: u64,
    /// Grows by one from each verification to the next.
    pub(crate) round: u64,
    /// The chunks up to this entry are done.
    pub(crate) read_through: Index,
}

impl Verification {
    fn must_read(&self, chunk: &ChunkRef, total_bytes: u64) -> bool {
        let rounds = total_bytes.div_ceil(self.bytes).clamp(1, MOST_ROUNDS);
        chunk.index > self.read_through && chunk.id % rounds == self.round % rounds
    }
}

/// What an inspection leaves for the archiver to do.
#[derive(Default)]
pub(crate) struct Findings {
    /// The last entry that was replayed, and its time.
    pub(crate) last: (Index, WallTime),
    pub(crate) due: DueErasures,
    /// The time of the first entry whose erasures are not due.
    pub(crate) next_erasure: Option<WallTime>,
    /// Why the log was not replayed to its end.
    pub(crate) broken_off: Option<Error>,
    pub(crate) bad_pieces: BTreeMap<PieceRef, Damage>,
    pub(crate) bad_chunks: Vec<(ChunkRef, Error)>,
    /// How far the files were read.
    pub(crate) verification: Option<Verification>,
    /// Whether that verification has more to read.
    pub(crate) is_interrupted: bool,
    /// All pieces, and the chunks that seem whole.
    pub(crate) sizes: Sizes,
    /// Objects that are leftovers, unless the head names them.
    pub(crate) unclaimed: Vec<String>,
}

#[derive(Default)]
pub(crate) struct DueErasures {
    pub(crate) erasures: Erasures,
    /// The last entry whose erasures are due, and its time.
    pub(crate) upto: Option<(Index, WallTime)>,
    /// The chunks among them, and those that were found by reading ahead.
    pub(crate) chunks: Vec<ChunkRef>,
}

/// A set with one bit for each erasure, because retention can erase millions of texts at once.
#[derive(Default)]
pub(crate) struct Erasures(BTreeMap<Index, [u64; 3]>);

impl Erasures {
    const KINDS: [fn(Index) -> ErasableData; 3] =
        [ErasableData::Text, ErasableData::Name, ErasableData::ChannelName];

    pub(crate) fn insert(&mut self, what: ErasableData) {
        let index = what.index();
        let kind = Self::KINDS.iter().position(|kind| kind(index) == what).expect("all kinds are listed");
        self.0.entry(index / 64).or_default()[kind] |= 1 << (index % 64);
    }

    /// Removes those of an entry, and returns whether there were any.
    pub(crate) fn remove(&mut self, index: Index) -> bool {
        let had_any = self.of(index).next().is_some();
        self.0.get_mut(&(index / 64)).into_iter().flatten().for_each(|word| *word &= !(1 << (index % 64)));
        had_any
    }

    pub(crate) fn of(&self, index: Index) -> impl Iterator<Item = ErasableData> {
        let words = self.0.get(&(index / 64)).into_iter().flatten().zip(Self::KINDS);
        words.filter(move |(word, _)| *word >> (index % 64) & 1 == 1).map(move |(_, kind)| kind(index))
    }

    /// The first entry after `index` that loses something.
    pub(crate) fn first_after(&self, index: Index) -> Option<Index> {
        let mut candidates = self.0.range(index / 64..).flat_map(|(block, _)| block * 64..(block + 1) * 64);
        candidates.find(|it| *it > index && self.of(*it).next().is_some())
    }
}

impl Inspection {
    /// Reads the whole log, which takes about as long as a servidor's start without a snapshot.
    ///
    /// Fails if the archive cannot be reached, or its entries give another digest than the chat had.
    pub(crate) fn run(self, archive: &Archive, source: &mut dyn Source) -> Result<Findings, Error> {
        let began = Instant::now();
        let mut found = Findings::default();
        let (pieces, mut listed): (Sizes, Sizes) =
            archive.sizes()?.into_iter().partition(|(name, _)| PieceRef::parse(name).is_some());
        found.unclaimed.extend(pieces.keys().cloned());
        found.sizes = pieces;
        archive.place.list(UNFINISHED, &mut |name, _| found.unclaimed.push(name))?;

        let mut reader = Reader::new(archive, &self.head);
        let replayed = self.replay(&mut reader, source, &mut found);
        found.bad_pieces = reader.failed;
        match replayed {
            Ok(chunks) => {
                let reading_time = self.reading_time(&found, began.elapsed());
                self.check_chunks(archive, &chunks, &listed, reading_time, &mut found)?;
                for chunk in chunks.values().chain(&found.due.chunks) {
                    listed.remove(&chunk.name());
                }
                let is_passed =
                    |name: &String| parse_chunk_name(name).is_some_and(|(it, _)| it <= found.last.0);
                found.unclaimed.extend(listed.into_keys().filter(is_passed));
            }
            // What was found before a refused piece can still be erased.
            Err(refusal @ Error::Place(_)) => found.broken_off = Some(refusal),
            Err(damage @ Error::Damaged(_)) => {
                found.broken_off = Some(damage);
                for piece in &self.head.pieces[self.head.position_of(found.last.0 + 1)..] {
                    found.bad_pieces.extend(or_damage(archive.piece(piece))?.err().map(|it| (*piece, it)));
                }
            }
            Err(error) => return Err(error),
        }
        Ok(found)
    }

    /// Returns the chunks that stay in the archive.
    fn replay(
        &self,
        reader: &mut Reader<'_>,
        source: &mut dyn Source,
        found: &mut Findings,
    ) -> Result<BTreeMap<Index, ChunkRef>, Error> {
        let mut replay = Replay::after(self.head.erased_upto);
        let mut chunks = BTreeMap::new();
        while let Some(entry) = reader.next()? {
            let erasures = replay.apply(&entry);
            reader.compare(&replay.chat)?;
            found.last = (entry.index, entry.time);
            chunks.extend(ChunkRef::of(&entry).map(|chunk| (chunk.index, chunk)));
            for what in erasures {
                if entry.time <= self.erase_before {
                    found.due.erasures.insert(what);
                    found.due.upto = Some(found.last);
                    found.due.chunks.extend(take_chunk(&mut chunks, what));
                } else {
                    found.next_erasure.get_or_insert(entry.time);
                }
            }
        }
        if replay.has_undated() {
            found.next_erasure.get_or_insert(found.last.1);
        }
        if self.reads_ahead {
            self.read_ahead(replay, source, |what| found.due.chunks.extend(take_chunk(&mut chunks, what)))?;
        }
        Ok(chunks)
    }

    /// Passes on the erasures that are due of the entries which only the chat has.
    fn read_ahead(
        &self,
        mut replay: Replay,
        source: &mut dyn Source,
        mut each: impl FnMut(ErasableData),
    ) -> Result<(), Error> {
        let mut last = self.head.last;
        while replay.chat.last_applied() == last.index {
            let fetched = fetch(source, last.index, Index::MAX, FULL_PIECE)?;
            let is_same_chat = fetched.piece.previous == last.fingerprint
                && fetched.page.history == replay.chat.cluster.history();
            let Some(end) = fetched.end.filter(|_| is_same_chat) else { break };
            let mut rest = &fetched.piece.entries[..];
            while let Some(entry) = take_entry(&mut rest)?.filter(|entry| entry.time <= self.erase_before) {
                replay.apply(&entry).into_iter().for_each(&mut each);
            }
            last = end;
        }
        Ok(())
    }

    /// For how long files may be verified before erasing comes first. The files get at least as much time as the replay took.
    fn reading_time(&self, found: &Findings, replay_time: Duration) -> Duration {
        let until_erasure = match found.next_erasure {
            _ if found.due.upto.is_some() => Duration::ZERO,
            Some(time) => Duration::from_nanos(time.nanos_after(self.erase_before).unsigned_abs()),
            None => self.erase_after,
        };
        until_erasure.saturating_add(replay_time.max(self.erase_after / READING_SHARE))
    }

    fn check_chunks(
        &self,
        archive: &Archive,
        chunks: &BTreeMap<Index, ChunkRef>,
        listed: &Sizes,
        reading_time: Duration,
        found: &mut Findings,
    ) -> Result<(), Error> {
        let total: u64 = listed.values().sum();
        let began = Instant::now();
        let mut has_time = true;
        found.verification = self.verification;
        for chunk in chunks.values().filter(|chunk| !self.owed.contains(&chunk.index)) {
            let name = chunk.name();
            let is_its_round = self.verification.is_some_and(|it| it.must_read(chunk, total));
            let is_verified_now = is_its_round && has_time;
            found.is_interrupted |= is_its_round && !has_time;
            let must_read = is_verified_now || self.suspects.contains(&name);
            let checked = match listed.get(&name) {
                None => Err(Damage { name: name.clone(), fault: Fault::Missing }.into()),
                Some(&size) if size > u64::from(chunk.len) && !must_read => Ok(size),
                Some(_) => archive.verify(&name),
            };
            // A refused chunk must not hold up erasing, so only a place that refuses its head too ends the inspection.
            if matches!(checked, Err(Error::Place(_))) {
                or_damage(archive.head()).map(drop)?;
            }
            match checked {
                Ok(size) => _ = found.sizes.insert(name, size),
                Err(error) => found.bad_chunks.push((*chunk, error)),
            }
            if is_verified_now && let Some(verification) = &mut found.verification {
                verification.read_through = chunk.index;
                has_time = began.elapsed() < reading_time;
            }
        }
        Ok(())
    }
}

fn take_chunk(chunks: &mut BTreeMap<Index, ChunkRef>, erased: ErasableData) -> Option<ChunkRef> {
    match erased {
        ErasableData::Text(index) => chunks.remove(&index),
        ErasableData::Name(_) | ErasableData::ChannelName(_) => None,
    }
}

impl Findings {
    /// Why the archive is not verified.
    pub(crate) fn doubt(&self) -> Option<String> {
        let first_error = self.broken_off.as_ref().or(self.bad_chunks.first().map(|(_, error)| error));
        let damage = match first_error {
            Some(Error::Damaged(damage)) => damage,
            Some(error) => return Some(format!("it cannot be verified: {error}")),
            None => self.bad_pieces.values().next()?,
        };
        Some(format!("it is damaged, and is being repaired: {damage}"))
    }
}
