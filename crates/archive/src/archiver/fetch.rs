//! Makes a piece from pages of the chat's log.

use papo_protocol::log::{Entry, Index};
use papo_protocol::wire::archive::LogPage;

use super::Source;
use crate::format::{LastEntry, Piece, take_entry};
use crate::{ChunkRef, Error};

#[derive(Default)]
pub(crate) struct Fetched {
    /// The first page, which says where the chat stands.
    pub(crate) page: LogPage,
    /// Its `previous` is zero if the chat lacks that entry.
    pub(crate) piece: Piece,
    /// `None` if the piece is empty.
    pub(crate) end: Option<LastEntry>,
    pub(crate) chunks: Vec<ChunkRef>,
}

/// Reads the entries that follow `after`, up to `upto` or until they take `bytes`.
pub(crate) fn fetch(
    source: &mut dyn Source,
    after: Index,
    upto: Index,
    bytes: usize,
) -> Result<Fetched, Error> {
    let mut page = source.log(after.max(1)).map_err(Error::Chat)?;
    let mut fetched = Fetched { page: page.clone(), ..Fetched::default() };
    let (upto, mut next, mut last) = (upto.min(page.applied), after.max(1), None::<Entry>);
    while next <= upto {
        let (all, first) = (&*page.entries.0, next);
        let (mut rest, mut unread) = (all, all);
        while let Some(entry) = take_entry(&mut rest)?.filter(|entry| entry.index == next && next <= upto) {
            if entry.index == after {
                fetched.piece.previous = entry.fingerprint();
            } else {
                fetched.piece.entries.extend_from_slice(&unread[..unread.len() - rest.len()]);
                fetched.chunks.extend(ChunkRef::of(&entry));
                last = Some(entry);
            }
            (next, unread) = (next + 1, rest);
        }
        if next == first || page.history != fetched.page.history {
            return Err(Error::Chat(format!("the servidor lacks entry {first}")));
        }
        if next > upto || fetched.piece.entries.len() >= bytes {
            break;
        }
        page = source.log(next).map_err(Error::Chat)?;
    }
    let LogPage { applied, digest, .. } = fetched.page;
    fetched.piece.digest = (next > applied).then_some((applied, digest));
    Ok(Fetched { end: last.as_ref().map(LastEntry::from), ..fetched })
}
