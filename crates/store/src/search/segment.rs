//! The file of a segment.
//!
//! | part | content |
//! |---|---|
//! | blocks of about 4 KiB | for each term, ascending: its length, its bytes, the length of its places, and their differences (LEB128) |
//! | directory | for each block: its first term, its end and its CRC-32 |
//! | [`Header`] | MessagePack, followed by its length and its CRC-32 |

use std::fs::File;
use std::io::{BufWriter, Write};
use std::ops::RangeInclusive;
use std::os::unix::fs::FileExt;

use papo_chat::search::terms::{self, PLACE_MASK, Place, Posting, TERM_BYTES, Term};
use papo_chat::search::{Coverage, WORDS_VERSION};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::disk_error::DiskError;
use crate::views::LogIdentity;

/// The version of this format and of the [`terms`]. There are no migrations: segments of another version are deleted.
const FORMAT: u32 = 4;

const BLOCK_BYTES: usize = 4096;
const DIRECTORY_ROW: usize = TERM_BYTES + 8;
/// More than a header has.
const HEADER_BYTES: u64 = 256;

/// What a segment covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Header {
    version: (u32, [u64; 4]),
    pub(super) first: Index,
    pub(super) last: Index,
    /// It has the texts as they were after this entry.
    pub(super) as_of: Index,
    pub(super) log: LogIdentity,
    /// The times of its oldest and its newest message.
    pub(super) times: (WallTime, WallTime),
    /// Whether it ended for lack of room, so that merging it is of no use.
    pub(super) is_full: bool,
    directory: Extent,
}

/// Bytes of the file, and their checksum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Extent {
    start: u32,
    end: u32,
    crc: u32,
}

impl Header {
    /// The header of a segment that has no entry yet.
    pub(super) fn new(first: Index, as_of: Index, log: LogIdentity) -> Self {
        let (version, times) = ((FORMAT, WORDS_VERSION), (WallTime::NEVER, WallTime::from_nanos(i64::MIN)));
        Self {
            version,
            first,
            last: first - 1,
            as_of,
            log,
            times,
            is_full: false,
            directory: Extent::default(),
        }
    }

    pub(super) fn read(file: &File) -> Result<Self, DiskError> {
        let length = file.metadata()?.len();
        let mut end = vec![0; length.min(HEADER_BYTES) as usize];
        file.read_exact_at(&mut end, length.saturating_sub(HEADER_BYTES))?;
        let decode = || {
            let (rest, crc) = end.split_last_chunk()?;
            let (size, rest) = rest.split_last()?;
            let bytes = &rest[rest.len().checked_sub(usize::from(*size))?..];
            let is_intact = crc32fast::hash(bytes) == u32::from_le_bytes(*crc);
            is_intact.then(|| rmp_serde::from_slice::<Self>(bytes).ok())?
        };
        let is_usable = |header: &Self| {
            header.version == (FORMAT, WORDS_VERSION)
                && (1..=header.last).contains(&header.first)
                && u64::from(header.directory.end) < length
        };
        decode()
            .filter(is_usable)
            .ok_or_else(|| DiskError::damaged("its header is damaged or of another version"))
    }

    pub(super) const fn entries(&self) -> RangeInclusive<Index> {
        self.first..=self.last
    }

    pub(super) const fn coverage(&self) -> Coverage {
        Coverage { first: self.first, last: self.last, as_of: self.as_of, times: self.times }
    }

    pub(super) const fn length(&self) -> Index {
        self.last + 1 - self.first
    }

    pub(super) fn file_name(&self) -> String {
        format!("{}-{}-{}", self.first, self.last, self.as_of)
    }
}

/// Writes sorted postings, and completes the header.
pub(super) fn write(file: File, header: &mut Header, postings: &[Posting]) -> std::io::Result<()> {
    let mut file = BufWriter::with_capacity(1 << 16, file);
    let (mut directory, mut block, mut places, mut written) = (Vec::new(), Vec::new(), Vec::new(), 0);
    let mut runs = postings.chunk_by(|one, other| one & !PLACE_MASK == other & !PLACE_MASK).peekable();
    while let Some(run) = runs.next() {
        places.clear();
        let mut previous = 0;
        for place in run.iter().map(|posting| (posting & PLACE_MASK) as Place) {
            put_number(&mut places, place - previous);
            previous = place;
        }
        let term = run[0] & !PLACE_MASK;
        let (bytes, length) = (term.to_be_bytes(), 16 - term.trailing_zeros() as usize / 8);
        if block.is_empty() {
            directory.extend_from_slice(&bytes[..TERM_BYTES]);
        }
        block.push(length as u8);
        block.extend_from_slice(&bytes[..length]);
        put_number(&mut block, places.len() as u32);
        block.extend_from_slice(&places);
        // A common word gets a block of its own, so that looking up its neighbours stays cheap.
        if block.len() >= BLOCK_BYTES || runs.peek().is_none_or(|next| next.len() >= BLOCK_BYTES) {
            written += block.len() as u32;
            directory.extend([written, crc32fast::hash(&block)].map(u32::to_le_bytes).as_flattened());
            file.write_all(&block)?;
            block.clear();
        }
    }
    header.directory =
        Extent { start: written, end: written + directory.len() as u32, crc: crc32fast::hash(&directory) };
    let bytes = rmp_serde::to_vec(header).expect("memory takes any number of bytes");
    for part in
        [&directory[..], &bytes[..], &[bytes.len() as u8][..], &crc32fast::hash(&bytes).to_le_bytes()[..]]
    {
        file.write_all(part)?;
    }
    file.flush()
}

/// A segment that is open for reading.
pub(super) struct Segment {
    file: File,
    directory: Vec<u8>,
    blocks_end: u32,
}

impl Segment {
    pub(super) fn open(header: &Header, file: File) -> Result<Self, DiskError> {
        Ok(Self { directory: read(&file, header.directory)?, blocks_end: header.directory.start, file })
    }

    /// Passes on the places of the terms in the ranges that are `wanted`, ascending for each term. The ranges are ascending
    /// and do not overlap. No block is read twice.
    pub(super) fn scan(
        &self,
        ranges: &[RangeInclusive<Term>],
        wanted: impl Fn(Term) -> bool,
        mut each: impl FnMut(Term, &[Place]),
    ) -> Result<(), DiskError> {
        let (rows, _) = self.directory.as_chunks::<DIRECTORY_ROW>();
        let until =
            |term: &Term| rows.partition_point(|row| terms::from_bytes(&row[..TERM_BYTES]) <= Some(*term));
        let number = |row: &[u8; DIRECTORY_ROW], at: usize| {
            u32::from_le_bytes([row[at], row[at + 1], row[at + 2], row[at + 3]])
        };
        let mut blocks: Vec<_> = ranges
            .iter()
            .flat_map(|range| until(range.start()).saturating_sub(1)..until(range.end()))
            .collect();
        blocks.dedup();
        for at in blocks {
            let start = rows[..at].last().map_or(0, |row| number(row, TERM_BYTES));
            let end = number(&rows[at], TERM_BYTES).min(self.blocks_end);
            let block = read(&self.file, Extent { start, end, crc: number(&rows[at], TERM_BYTES + 4) })?;
            scan_block(&block, ranges, &wanted, &mut each)
                .ok_or_else(|| DiskError::damaged("a block cannot be decoded"))?;
        }
        Ok(())
    }
}

fn scan_block(
    mut block: &[u8],
    mut ranges: &[RangeInclusive<Term>],
    wanted: &impl Fn(Term) -> bool,
    each: &mut impl FnMut(Term, &[Place]),
) -> Option<()> {
    let mut decoded = Vec::new();
    while let Some(length) = block.split_off_first() {
        let term = take_term(&mut block, usize::from(*length))?;
        ranges = &ranges[ranges.iter().take_while(|range| *range.end() < term).count()..];
        let Some(range) = ranges.first() else { break };
        let length = take_number(&mut block)? as usize;
        let places = block.split_off(..length)?;
        if term >= *range.start() && wanted(term) {
            each(term, decode_places(places, &mut decoded)?);
        }
    }
    Some(())
}

/// The lengths of the differences are unpredictable, so this does the same for every byte, without a branch.
fn decode_places<'a>(bytes: &[u8], buffer: &'a mut Vec<Place>) -> Option<&'a [Place]> {
    buffer.resize(buffer.len().max(bytes.len()), 0);
    let (mut place, mut shift, mut count) = (0_u32, 0_u32, 0);
    for byte in bytes {
        let goes_on = u32::from(byte >> 7);
        place = place.wrapping_add(u32::from(byte & 0x7f).wrapping_shl(shift));
        buffer[count] = place & PLACE_MASK as Place;
        count += 1 - goes_on as usize;
        shift = shift.wrapping_add(7) & goes_on.wrapping_neg();
    }
    (shift == 0).then_some(&buffer[..count])
}

fn read(file: &File, Extent { start, end, crc }: Extent) -> Result<Vec<u8>, DiskError> {
    let mut bytes = vec![0; end.saturating_sub(start) as usize];
    file.read_exact_at(&mut bytes, start.into())?;
    if crc32fast::hash(&bytes) == crc { Ok(bytes) } else { Err(DiskError::damaged("a checksum differs")) }
}

fn put_number(bytes: &mut Vec<u8>, mut number: u32) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

#[inline]
fn take_term(bytes: &mut &[u8], length: usize) -> Option<Term> {
    // Loading a whole number and clearing its end is much quicker than copying a varying count of bytes.
    let whole = bytes.first_chunk().copied().filter(|_| length <= TERM_BYTES);
    let own = bytes.split_off(..length)?;
    match whole {
        Some(whole) => Some(Term::from_be_bytes(whole) & !(Term::MAX >> (8 * length))),
        None => terms::from_bytes(own),
    }
}

#[inline]
fn take_number(bytes: &mut &[u8]) -> Option<u32> {
    let mut number = 0;
    for shift in [0, 7, 14, 21] {
        let byte = *bytes.split_off_first()?;
        number |= u32::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Some(number);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Seek};

    use papo_fuzz::{corrupted, corruptions};
    use proptest::prelude::*;

    use super::*;

    /// Several blocks, one of them of a single term.
    fn postings(seed: u64) -> Vec<Posting> {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut postings: Vec<_> = (0..6000)
            .map(|number| {
                let word = if number % 4 == 0 { random.u16(..).to_string() } else { "5".to_owned() };
                terms::word(&word, false).start() | Posting::from(random.u32(..1 << 24))
            })
            .collect();
        postings.sort_unstable();
        postings
    }

    fn written(postings: &[Posting]) -> Vec<u8> {
        let (mut file, mut bytes) = (tempfile::tempfile().unwrap(), Vec::new());
        let mut header =
            Header { last: Index::MAX, ..Header::new(Index::MAX, Index::MAX, LogIdentity::default()) };
        write(file.try_clone().unwrap(), &mut header, postings).unwrap();
        file.rewind().and_then(|()| file.read_to_end(&mut bytes)).unwrap();
        bytes
    }

    fn places(bytes: &[u8], range: &RangeInclusive<Term>) -> Result<Vec<Place>, DiskError> {
        let (mut file, mut places) = (tempfile::tempfile().unwrap(), Vec::new());
        file.write_all(bytes).unwrap();
        Segment::open(&Header::read(&file)?, file)?.scan(
            std::slice::from_ref(range),
            |_| true,
            |_, read| places.extend(read),
        )?;
        Ok(places)
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(32))]

        #[test]
        fn a_range_of_terms_is_read_as_it_was_written_or_found_damaged(
            seed: u64,
            word in "[0-9]{1,2}",
            is_prefix: bool,
            corruptions in corruptions(),
        ) {
            let (postings, range) = (postings(seed), terms::word(&word, is_prefix));
            let in_range = postings.iter().filter(|posting| range.contains(&(*posting & !PLACE_MASK)));
            let expected: Vec<_> = in_range.map(|posting| (posting & PLACE_MASK) as Place).collect();
            let bytes = written(&postings);
            prop_assert_eq!(&places(&bytes, &range).unwrap(), &expected);
            if let Ok(read) = places(&corrupted(&bytes, &[], &corruptions), &range) {
                prop_assert_eq!(read, expected);
            }
        }

        #[test]
        fn no_block_makes_the_decoder_panic(blocks: Vec<Vec<u8>>) {
            for block in blocks {
                scan_block(&block, &[0..=Term::MAX], &|_| true, &mut |_, places| assert!(places.iter().all(|place| *place < 1 << 24)));
            }
        }
    }
}
