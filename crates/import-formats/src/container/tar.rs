//! The files of a tar that is not compressed.

use std::cell::Cell;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};

use rawzip::{FileReader, ReaderAt};
use tar::{Archive, EntryType};

use super::{Entry, Visit, path_of_file};
use crate::text::label;
use crate::{Error, spellings};

const BLOCK_BYTES: u64 = 512;
/// The most for the name and the attributes of one entry, which the library keeps in memory.
const HEADER_BYTES: usize = 4 << 20;

pub(crate) struct Tar {
    pub(super) file: FileReader,
    size: u64,
}

impl Tar {
    pub(crate) fn begins(head: &[u8]) -> bool {
        head.get(257..).is_some_and(|magic| magic.starts_with(b"ustar\0") || magic.starts_with(b"ustar  \0"))
    }

    pub(crate) fn new(file: File, size: u64) -> Self {
        Self { file: file.into(), size }
    }

    pub(super) fn walk(&self, visit: Visit<'_>) -> Result<(), Error> {
        // The library's errors quote the bytes of a header.
        let damaged = |_| Error::damaged("the tar", "it is cut short, or a header cannot be read");
        let allowance = Cell::new(HEADER_BYTES);
        let mut archive = Archive::new(Headers { file: &self.file, position: 0, allowance: &allowance });
        for entry in archive.entries_with_seek().map_err(damaged)? {
            let entry = entry.map_err(damaged)?;
            allowance.set(HEADER_BYTES);
            let start = entry.raw_file_position();
            let size = entry.size();
            let kind = entry.header().entry_type();
            if matches!(kind, EntryType::GNUSparse | EntryType::Link) {
                return Err(Error::TarEntry);
            }
            // A whole tar ends with empty blocks.
            if size.saturating_add(start + BLOCK_BYTES) > self.size {
                return Err(Error::damaged("the tar", "it is cut short"));
            }
            if kind == EntryType::XGlobalHeader {
                continue;
            }
            let Some(path) = path_of_file(&spellings::decode(&entry.path_bytes()))? else { continue };
            match kind {
                EntryType::Regular | EntryType::Continuous => visit(&path, Entry::Slice { start, size })?,
                EntryType::Symlink => return Err(Error::Symlink(label(&path))),
                _ => {}
            }
        }
        Ok(())
    }
}

/// Reads a limited number of bytes. The contents of files do not count, because they are skipped.
struct Headers<'a> {
    file: &'a FileReader,
    position: u64,
    allowance: &'a Cell<usize>,
}

impl Read for Headers<'_> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        let length = self.file.read_at(to, self.position)?;
        self.allowance.set(self.allowance.get().checked_sub(length).ok_or(io::ErrorKind::InvalidData)?);
        self.position += length as u64;
        Ok(length)
    }
}

impl Seek for Headers<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = match to {
            SeekFrom::Start(position) => Some(position),
            SeekFrom::Current(distance) => self.position.checked_add_signed(distance),
            SeekFrom::End(_) => None,
        };
        self.position = position.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}
