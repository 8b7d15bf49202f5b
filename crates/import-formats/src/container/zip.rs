//! The files of a zip.

use std::borrow::Cow;
use std::fs::File;
use std::io::Read;
use std::os::unix::fs::FileExt;

use deflate64::Deflate64Decoder;
use flate2::read::DeflateDecoder;
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, FileReader, ZipArchive, ZipArchiveEntryWayfinder, ZipFileHeaderRecord};

use super::{Entry, Visit, path_of_file};
use crate::text::label;
use crate::{Error, spellings};

/// Room for the longest name, extra fields and comment of an entry.
const HEADER_BYTES: usize = 256 << 10;
const METHODS: [CompressionMethod; 3] =
    [CompressionMethod::STORE, CompressionMethod::DEFLATE, CompressionMethod::DEFLATE64];

pub(crate) struct Zip(ZipArchive<FileReader>);

impl Zip {
    /// A program that was ready to split the zip into parts puts a mark before the first file.
    pub(crate) fn begins(head: &[u8]) -> bool {
        let after_mark = head.strip_prefix(b"PK\x07\x08").or_else(|| head.strip_prefix(b"PK00"));
        after_mark.unwrap_or(head).starts_with(b"PK\x03\x04")
    }

    /// Whether a file is the last of a zip's parts, which is the one that is called `.zip`. Its end has the number of the part.
    pub(crate) fn is_last_part(file: &File, size: u64) -> bool {
        let mut end = [0; 22];
        let read = file.read_exact_at(&mut end, size.saturating_sub(22));
        read.is_ok() && end.starts_with(b"PK\x05\x06") && end[4..6] != [0, 0]
    }

    pub(crate) fn open(file: File) -> Result<Self, Error> {
        ZipArchive::from_file(file, &mut vec![0; HEADER_BYTES]).map(Self).map_err(|error| {
            match error.kind() {
                rawzip::ErrorKind::MissingEndOfCentralDirectory => Error::Cut,
                _ => Error::damaged("the zip", error),
            }
        })
    }

    pub(super) fn walk(&self, visit: Visit<'_>) -> Result<(), Error> {
        let mut buffer = vec![0; HEADER_BYTES];
        let mut entries = self.0.entries(&mut buffer);
        let mut count = 0;
        let mut packed = 0_u64;
        while let Some(header) = entries.next_entry().map_err(|error| Error::damaged("the zip", error))? {
            count += 1;
            packed = packed.saturating_add(header.compressed_size_hint());
            let raw = header.file_path();
            let name = unicode_name(&header).map_or_else(|| spellings::decode(raw.as_ref()), Cow::Borrowed);
            let Some(path) = path_of_file(&name)? else { continue };
            let method = header.compression_method();
            if header.mode().is_symlink() {
                return Err(Error::Symlink(label(&name)));
            }
            if header.flags().is_encrypted() {
                return Err(Error::Encrypted);
            }
            if !METHODS.contains(&method) {
                return Err(Error::Method(method.to_string()));
            }
            if packed > self.0.end_offset() {
                return Err(Error::damaged("the zip", "its files overlap"));
            }
            visit(&path, Entry::Zipped { at: header.wayfinder(), method })?;
        }
        if count < self.0.entries_hint() {
            return Err(Error::damaged("the zip", "its list of files is incomplete"));
        }
        Ok(())
    }

    pub(super) fn read(
        &self,
        at: ZipArchiveEntryWayfinder,
        method: CompressionMethod,
    ) -> Result<Box<dyn Read + '_>, rawzip::Error> {
        let entry = self.0.get_entry(at)?;
        Ok(if method == CompressionMethod::STORE || at.compressed_size_hint() == 0 {
            Box::new(entry.verifying_reader(entry.reader()))
        } else if method == CompressionMethod::DEFLATE64 {
            Box::new(entry.verifying_reader(Deflate64Decoder::new(entry.reader())))
        } else {
            Box::new(entry.verifying_reader(DeflateDecoder::new(entry.reader())))
        })
    }
}

/// The name in Info-ZIP's extra field. Its checksum shows whether another program has renamed the file since.
fn unicode_name<'a>(header: &'a ZipFileHeaderRecord<'_>) -> Option<&'a str> {
    const VERSION: u8 = 1;
    let (_, field) = header.extra_fields().find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH)?;
    let checksum = crc32fast::hash(header.file_path().as_ref());
    let name = field.strip_prefix(&[VERSION])?.strip_prefix(&checksum.to_le_bytes())?;
    str::from_utf8(name).ok().filter(|name| !name.is_empty())
}
