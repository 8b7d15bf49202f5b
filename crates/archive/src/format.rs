//! The objects of an archive, and their names. Fields are stored by position, so a change needs a new [`FORMAT`].
//!
//! | object | holds |
//! |---|---|
//! | `head.age` | a `Head`, which can be rebuilt from the pieces |
//! | `log/FIRST-LAST-ID.age` | a `Piece`. Pieces may overlap, and the chunks of those after the head may not be copied yet |
//! | `files/INDEX-ID.age` | the bytes of that entry's chunk. A chunk that the chat has lost gets no object |
//!
//! Each is an `age` file whose content begins with 32 bytes of keyed BLAKE3. In the head and the pieces, the format's byte and gzipped
//! MessagePack follow.

use std::io::{Read, Write};

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ClusterId, Entry, Epoch, Index};
use papo_protocol::wire::archive::decode_entry;
use papo_protocol::{CLUSTER_VERSION, FileId, HistoryDigest};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::Error;

const FORMAT: u8 = 1;
pub(crate) const HEAD: &str = "head.age";
pub(crate) const LOG: &str = "log";
pub(crate) const FILES: &str = "files";
/// How many chunks a head lists as owed. If it lists so many, all later ones may be owed too.
pub(crate) const MAX_OWED: usize = 8192;

/// What the archive consists of.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Head {
    /// The process that wrote it, and a number that grows with each head: at least the time, in microseconds.
    pub(crate) revision: (u64, u64),
    /// The history of the chat that is archived here.
    pub(crate) history: Option<ClusterId>,
    /// Without a gap, from entry 1 on.
    pub(crate) pieces: Vec<PieceRef>,
    pub(crate) last: LastEntry,
    /// The chunks that are not copied yet, or that the chat has lost. Messages do not wait for a slow or failing file.
    pub(crate) owed: Vec<ChunkRef>,
    /// All that the entries up to this one have erased in the chat is erased here.
    pub(crate) erased_upto: Index,
    /// The chat as it was before this time can no longer be restored whole.
    pub(crate) horizon: WallTime,
}

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LastEntry {
    pub(crate) index: Index,
    pub(crate) epoch: Epoch,
    pub(crate) fingerprint: HistoryDigest,
}

impl From<&Entry> for LastEntry {
    fn from(entry: &Entry) -> Self {
        Self { index: entry.index, epoch: entry.epoch, fingerprint: entry.fingerprint() }
    }
}

impl Head {
    /// The position of the piece that has an entry.
    pub(crate) fn position_of(&self, index: Index) -> usize {
        self.pieces.partition_point(|piece| piece.last < index)
    }

    pub(crate) fn names(&self, piece: &PieceRef) -> bool {
        self.pieces.get(self.position_of(piece.first)).is_some_and(|named| named.id == piece.id)
    }

    /// Whether a chunk may be missing although nothing is damaged.
    pub(crate) fn owes(&self, chunk: &ChunkRef) -> bool {
        self.owed.get(MAX_OWED - 1).is_some_and(|last| last.index < chunk.index) || self.owed.contains(chunk)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct PieceRef {
    pub(crate) first: Index,
    pub(crate) last: Index,
    /// Random, so that no name is used twice.
    pub(crate) id: u64,
    /// The size of its entries before compression.
    pub(crate) bytes: usize,
}

impl PieceRef {
    /// Stands for lost pieces whose names are not known. No stored head has one.
    pub(crate) const fn gap(first: Index, last: Index) -> Self {
        Self { first, last, id: 0, bytes: 0 }
    }

    pub(crate) const fn is_gap(&self) -> bool {
        self.id == 0
    }

    pub(crate) const fn overlaps(&self, other: &Self) -> bool {
        self.first <= other.last && other.first <= self.last
    }

    /// Those of some pieces that a sorted listing lacks.
    pub(crate) fn unlisted(pieces: &[Self], listed: &[Self]) -> Vec<Self> {
        pieces
            .iter()
            .filter(|piece| listed.binary_search(&Self { bytes: 0, ..**piece }).is_err())
            .copied()
            .collect()
    }

    pub(crate) fn name(&self) -> String {
        if self.is_gap() {
            return format!("{LOG}/{:012}-{:012}-*.age", self.first, self.last);
        }
        format!("{LOG}/{:012}-{:012}-{:016x}.age", self.first, self.last, self.id)
    }

    /// A name does not tell the size.
    pub(crate) fn parse(name: &str) -> Option<Self> {
        let (range, id) = split_name(name, LOG)?;
        let (first, last) = range.split_once('-')?;
        let piece = Self { first: first.parse().ok()?, last: last.parse().ok()?, id, bytes: 0 };
        ((1..=piece.last).contains(&piece.first) && piece.name() == name).then_some(piece)
    }
}

/// Consecutive entries, without the bytes of their chunks.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Piece {
    /// The fingerprint of the entry before, by which pieces are joined that no head names.
    pub(crate) previous: HistoryDigest,
    /// The chat's digest at one of these entries, if the servidor has told one.
    pub(crate) digest: Option<(Index, HistoryDigest)>,
    #[serde(with = "serde_bytes")]
    pub(crate) entries: Vec<u8>,
}

impl Piece {
    /// The entries that follow `last`, or `None` if this piece does not continue that entry.
    pub(crate) fn after(&self, last: &LastEntry) -> Result<Option<&[u8]>, Error> {
        let mut rest = &self.entries[..];
        if self.previous == last.fingerprint {
            return Ok(Some(rest));
        }
        while let Some(entry) = take_entry(&mut rest)? {
            if entry.index >= last.index {
                return Ok((entry.fingerprint() == last.fingerprint).then_some(rest));
            }
        }
        Ok(None)
    }
}

/// Takes the first entry from bytes that are known to be undamaged.
pub(crate) fn take_entry(bytes: &mut &[u8]) -> Result<Option<Entry>, Error> {
    if bytes.is_empty() {
        return Ok(None);
    }
    let is_known = |entry: &Entry| entry.payload.sets_version().is_none_or(|it| it <= CLUSTER_VERSION);
    decode_entry(bytes).filter(is_known).map(Some).ok_or(Error::NewerRelease)
}

/// A chunk of a file. Its object is empty if the chat had erased it before it could be copied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChunkRef {
    /// Its entry.
    pub index: Index,
    /// Its file.
    pub file: FileId,
    /// Where in the file it begins.
    pub offset: u64,
    pub(crate) len: u32,
    /// A part of its entry's fingerprint.
    pub(crate) id: u64,
}

impl ChunkRef {
    /// `None` unless the entry holds a chunk that is not erased.
    pub(crate) fn of(entry: &Entry) -> Option<Self> {
        let chunk = entry.chunk().filter(|chunk| chunk.seal.as_str().is_some())?;
        let id = u128::from_be_bytes(entry.fingerprint().0) as u64;
        Some(Self { index: entry.index, file: chunk.file, offset: chunk.offset, len: chunk.len, id })
    }

    pub(crate) fn name(&self) -> String {
        chunk_name((self.index, self.id))
    }
}

pub(crate) fn chunk_name((index, id): (Index, u64)) -> String {
    format!("{FILES}/{index:012}-{id:016x}.age")
}

pub(crate) fn parse_chunk_name(name: &str) -> Option<(Index, u64)> {
    let (index, id) = split_name(name, FILES)?;
    Some((index.parse().ok()?, id)).filter(|parsed| chunk_name(*parsed) == name)
}

fn split_name<'a>(name: &'a str, folder: &str) -> Option<(&'a str, u64)> {
    let (rest, id) = name.strip_prefix(folder)?.strip_prefix('/')?.strip_suffix(".age")?.rsplit_once('-')?;
    Some((rest, u64::from_str_radix(id, 16).ok()?))
}

pub(crate) fn encode(value: &impl Serialize) -> Vec<u8> {
    let mut packed = GzEncoder::new(vec![FORMAT], Compression::fast());
    let written = packed.write_all(&rmp_serde::to_vec(value).expect("it is plain data"));
    written.and_then(|()| packed.finish()).expect("memory takes any number of bytes")
}

/// The key has vouched for the content, so only a later format can be unreadable.
pub(crate) fn decode<T: DeserializeOwned>(content: &[u8]) -> Result<T, Error> {
    let mut bytes = Vec::new();
    let read = content.strip_prefix(&[FORMAT]).and_then(|it| GzDecoder::new(it).read_to_end(&mut bytes).ok());
    read.and_then(|_| rmp_serde::from_slice(&bytes).ok()).ok_or(Error::NewerRelease)
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{corrupted, corruptions};
    use papo_protocol::wire::archive::{LogPage, LogRequest, encode_entry};
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        /// An archiver removes objects by what it has parsed.
        #[test]
        fn a_name_is_refused_or_survives_printing(
            name in r"(log|files|\PC{0,3})/([+0]0{10,11}[0-9]-){0,3}[0-9a-fF]{15,17}\.age~?",
        ) {
            let printed = PieceRef::parse(&name).map(|it| it.name()).or(parse_chunk_name(&name).map(chunk_name));
            prop_assert!(printed.is_none_or(|printed| printed == name));
        }

        #[test]
        fn entries_survive_encoding_and_damage_never_panics(
            (_, entries) in papo_fuzz::values::run(),
            corruptions in corruptions(),
        ) {
            let mut piece = Piece::default();
            entries.iter().for_each(|entry| encode_entry(entry, &mut piece.entries));
            let page = LogPage { entries: papo_protocol::log::Blob(piece.entries.clone().into()), ..LogPage::default() };
            prop_assert_eq!(&LogPage::decode(&page.encode()).unwrap(), &page);
            let mut rest = &decode::<Piece>(&encode(&piece)).unwrap().entries[..];
            for entry in &entries {
                prop_assert_eq!(&decode_entry(&mut rest).unwrap(), &**entry);
            }
            for bytes in [&piece.entries, &encode(&piece), &page.encode(), &LogRequest::default().encode()] {
                let bytes = corrupted(bytes, &piece.entries, &corruptions);
                let _ = (take_entry(&mut &bytes[..]), decode::<Head>(&bytes));
                let _ = (LogPage::decode(&bytes), LogRequest::decode(&bytes));
            }
        }
    }
}
