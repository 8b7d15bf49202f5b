//! Repairs, erases and merges pieces. Each turn does a little, so that copying goes on.

use std::collections::BTreeSet;
use std::io;
use std::ops::Range;
use std::time::{Duration, Instant};

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::archive::encode_entry;

use super::fetch::fetch;
use super::head::Need;
use super::{Archiver, FULL_PIECE, RETRY_PAUSE, Source};
use crate::format::{LastEntry, Piece, PieceRef, take_entry};
use crate::inspection::{DueErasures, Findings};
use crate::objects::or_damage;
use crate::reader::Reader;
use crate::{ChunkRef, Error, PARALLEL, in_parallel};

/// For how long a turn starts further chores.
const CHORE_TIME: Duration = Duration::from_millis(300);
/// Pieces below one of these sizes are merged with each other, so an entry is written again only a few times.
const LEVELS: [usize; 3] = [16 << 10, 256 << 10, FULL_PIECE];

#[derive(Default)]
pub(super) struct Chores {
    pub(super) bad_pieces: BTreeSet<PieceRef>,
    due: DueErasures,
    /// The erasures that are due are carried out in the entries up to this one.
    erased_through: Index,
    pub(super) failure: Option<String>,
    retry_at: WallTime,
}

impl Chores {
    pub(super) fn has_findings(&self) -> bool {
        self.due.upto.is_some() || !self.bad_pieces.is_empty()
    }
}

impl Archiver {
    pub(super) fn adopt(&mut self, found: Findings) {
        for name in found.unclaimed {
            if !PieceRef::parse(&name).is_some_and(|piece| self.head.names(&piece)) {
                self.discard(name);
            }
        }
        for (name, size) in found.sizes {
            if PieceRef::parse(&name).is_none_or(|piece| self.head.names(&piece)) {
                self.inventory.add_if_unknown(name, size);
            }
        }
        for (chunk, _) in found.bad_chunks {
            self.files.note_damage(chunk);
            self.repairs += 1;
        }
        self.chores.bad_pieces.extend(found.bad_pieces.into_keys());
        self.chores.due = found.due;
        self.chores.erased_through = 0;
    }

    pub(super) fn note_bad_piece(&mut self, piece: PieceRef) {
        self.chores.bad_pieces.insert(piece);
        self.schedule.suspect(format_args!("{} is damaged or missing, and is being repaired", piece.name()));
    }

    pub(super) fn note_unlisted(&mut self, listed: &[PieceRef]) {
        for piece in PieceRef::unlisted(&self.head.pieces, listed) {
            self.note_bad_piece(piece);
        }
    }

    pub(super) fn has_chores(&self) -> bool {
        let chores = &self.chores;
        let has_work =
            chores.has_findings() || chores.failure.is_some() || run_to_merge(&self.head.pieces).is_some();
        has_work && self.now >= chores.retry_at
    }

    /// Fails only for good. Any other failure is kept as a problem, and holds up nothing else.
    pub(super) fn do_chores(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        let began = Instant::now();
        while self.has_chores() && began.elapsed() < CHORE_TIME {
            match self.do_chore(source) {
                Ok(()) => self.chores.failure = None,
                Err(Error::Damaged(damage)) => {
                    let named = self.head.pieces.iter().find(|piece| piece.name() == damage.name);
                    self.note_bad_piece(*named.ok_or(damage)?);
                }
                Err(error) if error.is_passing() => {
                    self.chores.failure = Some(format!("a piece cannot be written again: {error}"));
                    self.chores.retry_at = self.now.plus(RETRY_PAUSE);
                }
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    pub(super) fn erase_due_chunks(&mut self) {
        for chunk in std::mem::take(&mut self.chores.due.chunks) {
            self.erase_chunk(&chunk);
        }
    }

    fn do_chore(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        if let Some(&bad) = self.chores.bad_pieces.first() {
            self.repair(source, bad)?;
            self.chores.bad_pieces.remove(&bad);
        } else if let Some((index, time)) = self.chores.due.upto {
            if let Some(next) = self.chores.due.erasures.first_after(self.chores.erased_through) {
                self.head.horizon = self.head.horizon.max(time);
                self.erase_in(self.head.position_of(next))?;
            } else {
                self.chores.due = DueErasures::default();
                self.head.erased_upto = index;
                self.writer.note_change(Need::Soon, self.now);
            }
        } else if let Some(run) = run_to_merge(&self.head.pieces) {
            self.merge(run)?;
        }
        Ok(())
    }

    /// Takes the entries from the archive if it has them, because the chat lacks what was deleted or lost since.
    fn repair(&mut self, source: &mut dyn Source, bad: PieceRef) -> Result<(), Error> {
        let fetched = fetch(source, bad.first - 1, bad.last, usize::MAX)?;
        if fetched.end.is_none_or(|end| end.index != bad.last) {
            return Err(Error::Chat(format!("the servidor lacks entry {}", bad.last)));
        }
        let mut piece = fetched.piece;
        let before = LastEntry { index: bad.first - 1, epoch: 0, fingerprint: piece.previous };
        let mut reader = Reader::after(&self.archive, before, vec![bad]);
        let mut entries = Vec::new();
        let mut rest = &piece.entries[..];
        while let Ok(Some(archived)) = or_damage(reader.next())? {
            let Some(served) = take_entry(&mut rest)? else { break };
            let is_same = archived.fingerprint() == served.fingerprint();
            encode_entry(if is_same { &archived } else { &served }, &mut entries);
        }
        entries.extend_from_slice(rest);
        if reader.failed.is_empty() {
            // The piece only seemed lost, as during an outage. A restore needs the listing to be right, too.
            let is_listed = PieceRef::unlisted(&[bad], &self.archive.list_pieces()?).is_empty();
            let unlisted =
                || io::Error::other(format!("the listing of the destination lacks {}", bad.name())).into();
            return is_listed.then_some(()).ok_or_else(unlisted);
        }
        let has_more_texts = entries != piece.entries;
        if has_more_texts {
            piece.entries = entries;
        }
        let at = self.head.position_of(bad.first);
        self.replace(at..at + 1, &piece)?;
        self.writer.note_change(Need::Soon, self.now);
        self.repairs += 1;
        if has_more_texts {
            self.erase_from_the_start();
        }
        Ok(())
    }

    /// Replaced pieces may have texts that were already erased from the archive.
    fn erase_from_the_start(&mut self) {
        self.head.erased_upto = 0;
        self.chores.due = DueErasures::default();
        self.running.outdate();
        self.schedule.begin_again();
    }

    fn erase_chunk(&mut self, chunk: &ChunkRef) {
        self.files.cancel(chunk);
        self.discard(chunk.name());
    }

    fn erase_in(&mut self, at: usize) -> Result<(), Error> {
        let Some(&named) = self.head.pieces.get(at) else {
            self.chores.erased_through = Index::MAX;
            return Ok(());
        };
        let piece = self.archive.piece(&named)?;
        let (mut rest, mut entries, mut chunks) = (&piece.entries[..], Vec::new(), Vec::new());
        while let Some(mut entry) = take_entry(&mut rest)? {
            for what in self.chores.due.erasures.of(entry.index) {
                let chunk = ChunkRef::of(&entry);
                entry.erase(what);
                chunks.extend(chunk.filter(|_| ChunkRef::of(&entry).is_none()));
            }
            encode_entry(&entry, &mut entries);
        }
        if entries != piece.entries {
            self.replace(at..at + 1, &Piece { entries, ..piece })?;
            self.writer.note_change(Need::Soon, self.now);
            for chunk in &chunks {
                self.erase_chunk(chunk);
            }
        }
        self.chores.erased_through = named.last;
        Ok(())
    }

    fn merge(&mut self, run: Range<usize>) -> Result<(), Error> {
        let mut parts =
            in_parallel(&self.head.pieces[run.clone()], |part| self.archive.piece(part)).into_iter();
        let mut merged = parts.next().expect("a run is not empty")?;
        for part in parts {
            let Piece { digest, entries, .. } = part?;
            merged.entries.extend(entries);
            merged.digest = digest.or(merged.digest);
        }
        self.replace(run, &merged)
    }

    fn replace(&mut self, run: Range<usize>, piece: &Piece) -> Result<(), Error> {
        let replaced = self.head.pieces[run.clone()].to_vec();
        let named = self.store_piece(replaced[0].first, replaced[replaced.len() - 1].last, piece)?;
        self.head.pieces.splice(run, [named]);
        for old in replaced.iter().filter(|old| !old.is_gap()) {
            self.discard(old.name());
        }
        self.writer.note_change(Need::Sometime, self.now);
        Ok(())
    }
}

/// Finds neighbours that are worth merging: many small ones, enough for a full piece, or those that a full piece has cut off.
fn run_to_merge(pieces: &[PieceRef]) -> Option<Range<usize>> {
    LEVELS.into_iter().find_map(|level| {
        let (mut start, mut bytes) = (0, 0);
        for (at, piece) in pieces.iter().enumerate() {
            if piece.bytes < level {
                bytes += piece.bytes;
                let most = if level == LEVELS[0] { PARALLEL } else { 4 * PARALLEL };
                if at > start && (at + 1 - start == most || bytes >= level) {
                    return Some(start..at + 1);
                }
            } else if piece.bytes >= FULL_PIECE && at > start + 1 {
                return Some(start..at);
            } else {
                (start, bytes) = (at + 1, 0);
            }
        }
        None
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merging_leaves_few_pieces_and_writes_each_byte_few_times() {
        for largest in [400, 40_000, 3_000_000] {
            let (mut random, mut pieces, mut written) = (fastrand::Rng::with_seed(1), Vec::new(), 0);
            let piece = |bytes| PieceRef { first: 1, last: 1, id: 0, bytes };
            let size = |pieces: &[PieceRef]| pieces.iter().map(|it| it.bytes).sum::<usize>();
            for _ in 0..2000 {
                pieces.push(piece(random.usize(100..largest)));
                while let Some(run) = run_to_merge(&pieces) {
                    let bytes = size(&pieces[run.clone()]);
                    assert!(bytes < 2 * FULL_PIECE);
                    written += bytes;
                    pieces.splice(run, [piece(bytes)]);
                }
                assert!(pieces.len() <= 32 + 2 * size(&pieces) / FULL_PIECE, "{pieces:?}");
            }
            assert!(written < 8 * size(&pieces), "{written} for {}", size(&pieces));
        }
    }
}
