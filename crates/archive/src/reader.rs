//! Reads the entries of an archive in order. Where a piece is damaged or was replaced, any other piece with its entries will do.

use std::collections::BTreeMap;

use papo_chat::ChatState;
use papo_protocol::HistoryDigest;
use papo_protocol::log::{Entry, Index};

use crate::chain::holders;
use crate::format::{Head, LastEntry, PieceRef, take_entry};
use crate::objects::or_damage;
use crate::{Archive, Damage, Error, Fault};

pub(crate) struct Reader<'a> {
    archive: &'a Archive,
    pieces: Vec<PieceRef>,
    /// All pieces of the place, once one of `pieces` has failed.
    listed: Vec<PieceRef>,
    /// The entry before the piece that is being read, and after that its last one.
    reached: LastEntry,
    /// The last entry to take from that piece.
    piece_end: Index,
    entries: Vec<u8>,
    offset: usize,
    /// Digests that are not compared yet.
    digests: BTreeMap<Index, HistoryDigest>,
    /// Those of `pieces` that could not be used.
    pub(crate) failed: BTreeMap<PieceRef, Damage>,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(archive: &'a Archive, head: &Head) -> Self {
        Self::after(archive, LastEntry::default(), head.pieces.clone())
    }

    /// Reads consecutive pieces that follow an entry.
    pub(crate) fn after(archive: &'a Archive, reached: LastEntry, pieces: Vec<PieceRef>) -> Self {
        Self {
            archive,
            pieces,
            listed: Vec::new(),
            reached,
            piece_end: reached.index,
            entries: Vec::new(),
            offset: 0,
            digests: BTreeMap::new(),
            failed: BTreeMap::new(),
        }
    }

    pub(crate) fn next(&mut self) -> Result<Option<Entry>, Error> {
        if self.reached.index == self.piece_end {
            let position = self.pieces.partition_point(|piece| piece.last <= self.piece_end);
            let Some(&named) = self.pieces.get(position) else { return Ok(None) };
            self.load(named)?;
            self.piece_end = self.piece_end.min(named.last);
        }
        let mut rest = &self.entries[self.offset..];
        let entry = take_entry(&mut rest)?.ok_or(Error::NewerRelease)?;
        self.offset = self.entries.len() - rest.len();
        if entry.index == self.piece_end {
            self.reached = LastEntry::from(&entry);
        }
        Ok(Some(entry))
    }

    fn load(&mut self, named: PieceRef) -> Result<(), Error> {
        let Err(mut damage) = or_damage(self.load_exactly(named))? else { return Ok(()) };
        self.failed.insert(named, damage.clone());
        // An archiver may replace pieces between a listing and the reading.
        for attempt in 0..3 {
            if attempt > 0 {
                self.listed = self.archive.list_pieces()?;
            }
            for other in
                holders(&self.listed, self.reached.index + 1).into_iter().filter(|it| it.id != named.id)
            {
                match or_damage(self.load_exactly(other))? {
                    Ok(()) => return Ok(()),
                    Err(cause) if named.is_gap() => damage = cause,
                    Err(_) => {}
                }
            }
        }
        Err(damage.into())
    }

    fn load_exactly(&mut self, named: PieceRef) -> Result<(), Error> {
        let piece = self.archive.piece(&named)?;
        let other_history = || Damage { name: named.name(), fault: Fault::Changed };
        let unread = piece.after(&self.reached)?.ok_or_else(other_history)?.len();
        self.offset = piece.entries.len() - unread;
        self.piece_end = named.last;
        self.digests.extend(piece.digest);
        self.entries = piece.entries;
        Ok(())
    }

    /// Compares a replayed chat with the original, if the archive has the digest of its last entry.
    pub(crate) fn compare(&mut self, chat: &ChatState) -> Result<(), Error> {
        match self.digests.remove(&chat.last_applied()) {
            Some(digest) if digest != chat.digest() => Err(Error::OtherDigest(chat.last_applied())),
            _ => Ok(()),
        }
    }
}
