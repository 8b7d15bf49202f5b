//! The checksums of the pages of `views.db` and of its WAL, which [`vfs`](super::vfs) applies.
//!
//! Checksums of rows would not do. A wrong key, cell pointer or cell count hides rows from SQLite, and nobody checks a row that is not
//! found.

/// SQLite's default size of a page.
pub(super) const PAGE_BYTES: usize = 4096;
/// The end of each page that SQLite leaves to the checksum.
pub(super) const RESERVED_BYTES: usize = 4;

const CONTENT_BYTES: usize = PAGE_BYTES - RESERVED_BYTES;
const WAL_HEADER_BYTES: i64 = 32;
const FRAME_HEADER_BYTES: usize = 24;
/// Both headers end with the checksum of the WAL so far.
const WAL_CHECKSUM_BYTES: usize = 8;

pub(super) type Page = [u8; PAGE_BYTES];

/// Returns the page as it is stored at `offset` of the database.
pub(super) fn seal(mut page: Page, offset: i64) -> Page {
    let checksum = checksum(&page, offset);
    page[CONTENT_BYTES..].copy_from_slice(&checksum);
    page
}

/// Whether this page was written at `offset` of the database.
pub(super) fn is_sealed(page: &Page, offset: i64) -> bool {
    page[CONTENT_BYTES..] == checksum(page, offset)
}

fn checksum(page: &Page, offset: i64) -> [u8; RESERVED_BYTES] {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&offset.to_le_bytes());
    hasher.update(&page[..CONTENT_BYTES]);
    hasher.finalize().to_le_bytes()
}

/// Whether this page was written at `offset` of the WAL. `read` fills a buffer from the WAL, and returns whether it could.
///
/// Frames have [checksums](https://sqlite.org/fileformat2.html#checksum_algorithm) already, but SQLite compares them only after a crash.
pub(super) fn is_sound_frame(page: &Page, offset: i64, read: impl Fn(&mut [u8], i64) -> bool) -> bool {
    let start = offset - FRAME_HEADER_BYTES as i64;
    let end_of_previous_header = if start == WAL_HEADER_BYTES { start } else { start - PAGE_BYTES as i64 };
    let (mut previous, mut header) = ([0; WAL_CHECKSUM_BYTES], [0; FRAME_HEADER_BYTES]);
    if !read(&mut previous, end_of_previous_header - WAL_CHECKSUM_BYTES as i64) || !read(&mut header, start) {
        return false;
    }
    let pair = |bytes: &[u8], decode: fn([u8; 4]) -> u32| {
        let (words, _) = bytes.as_chunks();
        (decode(words[0]), decode(words[1]))
    };
    let (mut first, mut second) = pair(&previous, u32::from_be_bytes);
    // The checksum covers the page's number, the size of the database, and the page.
    for bytes in header[..8].chunks_exact(8).chain(page.chunks_exact(8)) {
        let (one, other) = pair(bytes, u32::from_ne_bytes);
        first = first.wrapping_add(one).wrapping_add(second);
        second = second.wrapping_add(other).wrapping_add(first);
    }
    // The checksum of zeros is zero, but no page has that number.
    header[..4] != [0; 4]
        && (first, second) == pair(&header[FRAME_HEADER_BYTES - WAL_CHECKSUM_BYTES..], u32::from_be_bytes)
}
