//! Writes a zip to a stream, as PKWARE's APPNOTE describes it.
//!
//! `zip` and `rawzip` keep the directory in memory, and Slack's format has a file for each day of each conversation. Here the directory
//! waits in a temporary file.

use std::fs::File;
use std::io::{self, BufWriter, Seek, Write};

use flate2::write::DeflateEncoder;
use flate2::{Compression, Crc};
use jiff::civil::DateTime;

use crate::model::Output;
use crate::spool::{no_room, temporary_file};

/// A field of four bytes with this value says that the true one is in a ZIP64 record.
const OVERFLOW: u64 = u32::MAX as u64;
const VERSION_DEFLATE: u64 = 20;
const VERSION_ZIP64: u64 = 45;
const MADE_ON_UNIX: u64 = 3 << 8 | VERSION_ZIP64;
const SIZES_FOLLOW: u64 = 1 << 3;
const NAME_IS_UTF8: u64 = 1 << 11;
const DEFLATED: u64 = 8;
const FILE_MODE: u64 = 0o100_600;
const FOLDER_MODE: u64 = 0o040_700;

pub(crate) struct Zip<W> {
    out: W,
    offset: u64,
    directory: BufWriter<File>,
    entries: u64,
    /// The day and the time of all entries, as DOS writes them.
    modified: u64,
    open: Option<Entry>,
    encoder: DeflateEncoder<Vec<u8>>,
}

#[derive(Default)]
struct Entry {
    path: String,
    offset: u64,
    crc: Crc,
    size: u64,
    packed_size: u64,
}

impl Entry {
    fn is_folder(&self) -> bool {
        self.path.ends_with('/')
    }

    /// The fields that its local header and its record in the directory share.
    fn header(&self, modified: u64) -> Vec<u8> {
        let (flags, method) = if self.is_folder() { (0, 0) } else { (SIZES_FOLLOW, DEFLATED) };
        let version = if self.overflows().is_empty() { VERSION_DEFLATE } else { VERSION_ZIP64 };
        let kind = fields(&[(2, version), (2, flags | NAME_IS_UTF8), (2, method), (4, modified)]);
        let sizes = fields(&[
            (4, self.crc.sum().into()),
            (4, self.packed_size),
            (4, self.size),
            (2, self.path.len() as u64),
        ]);
        [kind, sizes].concat()
    }

    fn overflows(&self) -> Vec<u8> {
        let large = [self.size, self.packed_size, self.offset].into_iter().filter(|value| *value >= OVERFLOW);
        large.flat_map(u64::to_le_bytes).collect()
    }

    fn directory_record(&self, modified: u64) -> Vec<u8> {
        let mut extra = self.overflows();
        if !extra.is_empty() {
            extra = [fields(&[(2, 1), (2, extra.len() as u64)]), extra].concat();
        }
        let mode = if self.is_folder() { FOLDER_MODE } else { FILE_MODE };
        // The zeros are the length of a comment, the number of the disk and the internal attributes.
        let place = fields(&[(2, extra.len() as u64), (6, 0), (4, mode << 16), (4, self.offset)]);
        [
            b"PK\x01\x02",
            &*fields(&[(2, MADE_ON_UNIX)]),
            &self.header(modified),
            &place,
            self.path.as_bytes(),
            &extra,
        ]
        .concat()
    }
}

/// Encodes numbers, each after its width in bytes. One that does not fit becomes the largest that does.
fn fields(fields: &[(usize, u64)]) -> Vec<u8> {
    let encode = |&(width, value): &(usize, u64)| {
        value.min(u64::MAX >> (64 - 8 * width)).to_le_bytes().into_iter().take(width)
    };
    fields.iter().flat_map(encode).collect()
}

impl<W: Write> Zip<W> {
    pub(crate) fn new(out: W, now: DateTime) -> io::Result<Self> {
        let day = ((now.year() - 1980).max(0) as u64) << 9 | (now.month() as u64) << 5 | now.day() as u64;
        let time = (now.hour() as u64) << 11 | (now.minute() as u64) << 5;
        Ok(Self {
            out,
            offset: 0,
            directory: BufWriter::new(temporary_file()?),
            entries: 0,
            modified: day << 16 | time,
            open: None,
            encoder: DeflateEncoder::new(Vec::new(), Compression::fast()),
        })
    }

    /// Writes the directory, without which no program opens the zip.
    pub(crate) fn finish(&mut self) -> io::Result<()> {
        self.end_entry()?;
        self.directory.rewind().map_err(no_room)?;
        let (start, entries) = (self.offset, self.entries);
        let size = io::copy(self.directory.get_mut(), &mut self.out)?;
        if entries >= u16::MAX.into() || start.max(size) >= OVERFLOW {
            // The length of the rest of the record, two versions, and the numbers of two disks.
            let head = fields(&[(8, 44), (2, MADE_ON_UNIX), (2, VERSION_ZIP64), (8, 0)]);
            self.emit(&[
                b"PK\x06\x06",
                &head,
                &fields(&[(8, entries), (8, entries), (8, size), (8, start)]),
            ])?;
            self.emit(&[b"PK\x06\x07", &fields(&[(4, 0), (8, start + size), (4, 1)])])?;
        }
        self.emit(&[
            b"PK\x05\x06",
            &fields(&[(4, 0), (2, entries), (2, entries), (4, size), (4, start), (2, 0)]),
        ])?;
        self.out.flush()
    }

    fn end_entry(&mut self) -> io::Result<()> {
        let Some(mut entry) = self.open.take() else { return Ok(()) };
        if !entry.is_folder() {
            let rest = self.encoder.reset(Vec::new())?;
            entry.packed_size += rest.len() as u64;
            let width = if entry.size.max(entry.packed_size) < OVERFLOW { 4 } else { 8 };
            let sizes =
                fields(&[(4, entry.crc.sum().into()), (width, entry.packed_size), (width, entry.size)]);
            self.emit(&[&rest, b"PK\x07\x08", &sizes])?;
        }
        self.entries += 1;
        self.directory.write_all(&entry.directory_record(self.modified)).map_err(no_room)
    }

    fn emit(&mut self, parts: &[&[u8]]) -> io::Result<()> {
        for part in parts {
            self.out.write_all(part)?;
            self.offset += part.len() as u64;
        }
        Ok(())
    }
}

impl<W: Write> Output for Zip<W> {
    fn begin(&mut self, path: &str) -> io::Result<()> {
        self.end_entry()?;
        let entry = Entry { path: path.to_owned(), offset: self.offset, ..Entry::default() };
        self.emit(&[b"PK\x03\x04", &entry.header(self.modified), &fields(&[(2, 0)]), path.as_bytes()])?;
        self.open = Some(entry);
        Ok(())
    }
}

impl<W: Write> Write for Zip<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let entry = self.open.as_mut().expect("a file was begun");
        self.encoder.write_all(bytes)?;
        let packed = std::mem::take(self.encoder.get_mut());
        entry.crc.update(bytes);
        entry.size += bytes.len() as u64;
        entry.packed_size += packed.len() as u64;
        self.emit(&[&packed])?;
        Ok(bytes.len())
    }

    /// Nothing is readable before the end.
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_library_reads_entries_beyond_four_gibibytes() {
        let mut file = tempfile::tempfile().expect("a file");
        let mut zip = Zip::new(&file, DateTime::default()).expect("a zip");
        zip.begin("vazio/").expect("written");
        // The hole takes no room on the disk.
        zip.offset = zip.out.seek(io::SeekFrom::Start(5 << 30)).expect("a hole");
        for name in ["ação/1.json", "2.json"] {
            zip.begin(name).expect("written");
            zip.write_all(name.as_bytes()).expect("written");
        }
        zip.finish().expect("written");
        let mut archive = ::zip::ZipArchive::new(&mut file).expect("it opens");
        assert!(archive.by_name("vazio/").expect("it is listed").is_dir());
        for name in ["ação/1.json", "2.json"] {
            assert_eq!(
                io::read_to_string(archive.by_name(name).expect("it is listed")).expect("it is whole"),
                name
            );
        }
    }
}
