//! Damages a servidor's `log.db` as a failing disk would, at the place of a chosen entry.
//!
//! A page that is also in the WAL is never damaged. Its copy in `log.db` is outdated, so that would have no effect. Damage to its copy in the
//! WAL would cost all later entries at the next start. SIGTERM empties the WAL, and so does a deletion within seconds.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use memchr::memmem;

// The numbers are from https://www.sqlite.org/fileformat2.html.
const PAGE: usize = 4096;
const WAL_HEADER: usize = 32;
const FRAME_HEADER: usize = 24;
/// The first byte of a page with rows of a table. Only the table of entries has such pages.
const TABLE_LEAF: u8 = 13;

/// What happens to the row of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowDamage {
    /// A bit flips in the middle of the row. In a [long message](crate::LongMessages), that is in the text.
    BitInText,
    /// The bit with this number flips. The first 200 bytes hold the row's size, the entry's numbers, and its body.
    Bit(usize),
    /// Its page becomes zeros.
    ZeroedPage,
    /// The file ends before its page, and the WAL is gone.
    CutEnd,
}

/// The pages that have a fixed place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FixedPage {
    /// The page without which SQLite opens no file.
    Header,
    /// The page with the disk's id and its vote.
    Vote,
    /// The page through which all entries are found.
    Root,
}

/// The content of a `log.db` at one moment. Open and damage it only while its servidor is stopped or frozen.
pub struct LogFile {
    path: PathBuf,
    bytes: Vec<u8>,
    /// The newest version of each page in the WAL, by its number from 0.
    in_wal: BTreeMap<usize, Vec<u8>>,
}

impl LogFile {
    /// Reads the log in a data directory.
    ///
    /// # Errors
    /// If it has none.
    pub fn open(data: &Path) -> io::Result<Self> {
        let path = data.join("log.db");
        let wal = fs::read(data.join("log.db-wal")).unwrap_or_default();
        Ok(Self { bytes: fs::read(&path)?, in_wal: pages_in(&wal), path })
    }

    /// Whether the current row of an entry is in `log.db` itself, where it can be damaged.
    pub fn has_row(&self, index: u64) -> bool {
        self.row(index).is_some()
    }

    /// Whether a current page holds this text without damage.
    pub fn holds(&self, text: &str) -> bool {
        let in_wal = self.in_wal.values().map(Vec::as_slice);
        let mut pages = in_wal.chain(self.current_pages().map(|(_, page)| page));
        let finder = memmem::Finder::new(text);
        pages.any(|page| finder.find(page).is_some())
    }

    /// Damages the row of an entry.
    ///
    /// # Errors
    /// If it has [no such row](Self::has_row), or cannot be written.
    pub fn damage(&self, index: u64, damage: RowDamage) -> io::Result<()> {
        let row =
            self.row(index).ok_or_else(|| io::Error::other(format!("entry {index} is not in log.db")))?;
        let page = row.start / PAGE;
        match damage {
            RowDamage::BitInText => self.flip(8 * row.start.midpoint(row.end)),
            RowDamage::Bit(bit) => self.flip(8 * row.start + bit % (8 * row.len())),
            RowDamage::ZeroedPage => self.write(page * PAGE, &[0; PAGE]),
            RowDamage::CutEnd => self.lose_wal().and_then(|()| self.file()?.set_len((page * PAGE) as u64)),
        }
    }

    /// Fills a page with zeros.
    ///
    /// # Errors
    /// If the page is in the WAL, or cannot be written.
    pub fn zero(&self, page: FixedPage) -> io::Result<()> {
        if self.in_wal.contains_key(&(page as usize)) {
            return Err(io::Error::other(format!("the page {page:?} is in the WAL")));
        }
        self.write(page as usize * PAGE, &[0; PAGE])
    }

    /// Whether the WAL holds any page.
    pub fn has_wal(&self) -> bool {
        !self.in_wal.is_empty()
    }

    /// Deletes the WAL and its index.
    ///
    /// # Errors
    /// If they cannot be deleted.
    pub fn lose_wal(&self) -> io::Result<()> {
        for name in ["log.db-wal", "log.db-shm"] {
            match fs::remove_file(self.path.with_file_name(name)) {
                Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        Ok(())
    }

    /// Returns the pages that the WAL has not replaced, with their numbers, from the last one back.
    fn current_pages(&self) -> impl Iterator<Item = (usize, &[u8])> {
        let pages = self.bytes.chunks_exact(PAGE).enumerate().rev();
        pages.filter(|(number, _)| !self.in_wal.contains_key(number))
    }

    /// Returns the place of an entry's row in the file.
    fn row(&self, index: u64) -> Option<Range<usize>> {
        self.current_pages().filter(|(_, page)| page[0] == TABLE_LEAF).find_map(|(number, page)| {
            let row = row_in(page, index)?;
            Some(number * PAGE + row.start..number * PAGE + row.end)
        })
    }

    fn flip(&self, bit: usize) -> io::Result<()> {
        self.write(bit / 8, &[self.bytes[bit / 8] ^ (1 << (bit % 8))])
    }

    fn write(&self, at: usize, bytes: &[u8]) -> io::Result<()> {
        self.file()?.write_all_at(bytes, at as u64)
    }

    fn file(&self) -> io::Result<File> {
        File::options().write(true).open(&self.path)
    }
}

/// Returns the pages of a WAL. Frames with other salts than the header's are left over from before it began anew.
fn pages_in(wal: &[u8]) -> BTreeMap<usize, Vec<u8>> {
    let Some((header, frames)) = wal.split_at_checked(WAL_HEADER) else { return BTreeMap::new() };
    let frames = frames.chunks_exact(FRAME_HEADER + PAGE).take_while(|frame| frame[8..16] == header[16..24]);
    let page = |frame: &[u8]| {
        // Pages count from 1 there, so a WAL of zeros has none.
        let number = u32::from_be_bytes(*frame.first_chunk()?).checked_sub(1)?;
        Some((number as usize, frame[FRAME_HEADER..].to_vec()))
    };
    frames.map_while(page).collect()
}

/// Returns the place of an entry's row in a page. A row begins with its size and its key.
fn row_in(page: &[u8], index: u64) -> Option<Range<usize>> {
    let number = |bytes: &[u8]| usize::from(u16::from_be_bytes([bytes[0], bytes[1]]));
    let mut starts = page[8..].chunks_exact(2).take(number(&page[3..])).map(number);
    starts.find_map(|start| {
        let (size, rest) = varint(page.get(start..)?)?;
        let (key, rest) = varint(rest)?;
        (key == index).then(|| start..PAGE.min(PAGE - rest.len() + size as usize))
    })
}

/// Splits off a number of up to 56 bits.
fn varint(bytes: &[u8]) -> Option<(u64, &[u8])> {
    let last = bytes.iter().take(8).position(|byte| *byte < 0x80)?;
    let (own, rest) = bytes.split_at(last + 1);
    Some((own.iter().fold(0, |number, byte| (number << 7) | u64::from(byte & 0x7f)), rest))
}
