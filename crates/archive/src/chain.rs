//! Finds out what an archive holds: the pieces that its head names, and those that continue them.

use std::cmp::Reverse;

use papo_protocol::ForkStep;
use papo_protocol::log::{Index, Payload};

use crate::format::{Head, LastEntry, Piece, PieceRef, take_entry};
use crate::objects::or_damage;
use crate::{Archive, ChunkRef, Damage, Error, Fault};

/// What a place holds.
#[derive(Default)]
pub(crate) struct Contents {
    /// The head as it is stored, unless it is damaged.
    pub(crate) stored: Option<Head>,
    /// The same with all later pieces. A [gap](PieceRef::gap) stands for entries that no readable piece has.
    pub(crate) head: Head,
    /// Why the archive may have reached further.
    pub(crate) damage: Option<Damage>,
    pub(crate) listed: Vec<PieceRef>,
}

/// The pieces that have an entry, the one that reaches furthest first.
pub(crate) fn holders(listed: &[PieceRef], index: Index) -> Vec<PieceRef> {
    let mut found: Vec<_> =
        listed.iter().filter(|it| (it.first..=it.last).contains(&index)).copied().collect();
    found.sort_by_key(|piece| (Reverse(piece.last), piece.first));
    found
}

impl Archive {
    /// Returns the head with all pieces that follow it, and why the archive may have reached further.
    pub(crate) fn open(&self) -> Result<(Head, Option<Damage>), Error> {
        self.contents().map(|contents| (contents.head, contents.damage))
    }

    pub(crate) fn contents(&self) -> Result<Contents, Error> {
        let contents = self.read_contents()?;
        let is_broken = contents.damage.is_some() || contents.head.pieces.iter().any(PieceRef::is_gap);
        // A listing can overlook what an archiver changes meanwhile.
        if is_broken && self.list_pieces()? != contents.listed { self.read_contents() } else { Ok(contents) }
    }

    fn read_contents(&self) -> Result<Contents, Error> {
        let stored = or_damage(self.head())?;
        let listed = self.list_pieces()?;
        match stored {
            Ok(stored) => {
                let mut head = stored.clone();
                let damage = self.extend(&mut head, &listed)?;
                Ok(Contents { stored: Some(stored), head, damage, listed })
            }
            Err(damage) => {
                let head = self.rebuild_head(&damage, &listed)?;
                Ok(Contents { stored: None, head, damage: Some(damage), listed })
            }
        }
    }

    fn rebuild_head(&self, damage: &Damage, listed: &[PieceRef]) -> Result<Head, Error> {
        let mut has_other_key = false;
        for first in holders(listed, 1) {
            has_other_key |= or_damage(self.piece(&first))?.is_err_and(|it| it.fault == Fault::OtherKey);
        }
        if has_other_key && damage.fault == Fault::OtherKey {
            return Err(Error::WrongKey);
        }
        let mut head = Head::default();
        self.extend(&mut head, listed)?;
        // Without the head, a missing chunk may be a lost one.
        head.owed.clear();
        if head.last.index > 0 {
            Ok(head)
        } else if has_other_key || damage.fault == Fault::OtherKey {
            Err(Error::WrongKey)
        } else if damage.fault == Fault::Missing && listed.is_empty() {
            Err(Error::Empty)
        } else {
            Err(Error::Incomplete { damage: damage.clone(), until: None, needs_partial: false })
        }
    }

    /// Adds the pieces that follow a head. Returns the first damage after the last readable one.
    fn extend(&self, head: &mut Head, listed: &[PieceRef]) -> Result<Option<Damage>, Error> {
        let mut damage = None;
        let mut next = Some(head.last.index + 1);
        while let Some(index) = next {
            next = listed.iter().map(|piece| piece.first).find(|first| *first > index);
            for named in holders(listed, index) {
                match or_damage(self.piece(&named))? {
                    Ok(piece) => {
                        if append(head, named, &piece)? {
                            damage = None;
                            next = Some(named.last + 1);
                            break;
                        }
                    }
                    Err(found) if named.first > head.last.index => damage = damage.or(Some(found)),
                    // An archiver has already gone on without this piece.
                    Err(_) => {}
                }
            }
        }
        Ok(damage)
    }
}

/// Lets a head end with a piece. Returns false if the piece is a leftover of another history.
fn append(head: &mut Head, named: PieceRef, piece: &Piece) -> Result<bool, Error> {
    let follows_gap = named.first > head.last.index + 1;
    let new_entries = if follows_gap { Some(&piece.entries[..]) } else { piece.after(&head.last)? };
    let mut rest = new_entries.unwrap_or_default();
    let mut last = None;
    while let Some(entry) = take_entry(&mut rest)? {
        if entry.epoch < head.last.epoch {
            return Ok(false);
        }
        if let Payload::Fork(ForkStep::Begin { history, .. }) = entry.payload {
            head.history = Some(history);
        }
        // Only a head tells that a chunk was copied.
        head.owed.extend(ChunkRef::of(&entry));
        last = Some(entry);
    }
    let Some(last) = last else { return Ok(false) };
    head.pieces.truncate(head.position_of(named.first));
    let first_lacking = head.pieces.last().map_or(1, |before| before.last + 1);
    if first_lacking < named.first {
        head.pieces.push(PieceRef::gap(first_lacking, named.first - 1));
    }
    head.pieces.push(PieceRef { bytes: piece.entries.len(), ..named });
    head.last = LastEntry::from(&last);
    Ok(true)
}
