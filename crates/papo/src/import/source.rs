//! The input of an import. It is read several times, because it is checked before anything is written.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read, Seek, Write};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::Compression;
use flate2::bufread::MultiGzDecoder;
use flate2::write::GzEncoder;
use papo_service::Failure;

use crate::export::STREAM;

const GZIP: &[u8] = b"\x1f\x8b";
/// The formats that are not unpacked here: name, and position and bytes of the signature.
const PACKED: [(&str, usize, &[u8]); 6] = [
    ("xz", 0, b"\xfd7zXZ\0"),
    ("zip", 0, b"PK\x03\x04"),
    ("zstd", 0, b"\x28\xb5\x2f\xfd"),
    ("bzip2", 0, b"BZh"),
    ("tar", 257, b"ustar\0"),
    ("tar", 257, b"ustar  \0"),
];

/// A directory of files, or one stream.
pub(crate) enum Source {
    Directory(PathBuf),
    /// With its name in messages.
    Stream(&'static str, Stored),
}

/// A stream that can be read again.
pub(crate) enum Stored {
    File(File),
    Memory(Rc<[u8]>),
}

impl Source {
    pub(crate) fn open(path: &Path) -> Result<Self, Failure> {
        let (name, stored) = if path.as_os_str() == STREAM {
            ("standard input", Stored::spool(io::stdin()))
        } else if path.is_dir() {
            return Ok(Self::Directory(path.to_owned()));
        } else if path.is_file() {
            ("backup", File::open(path).map(Stored::File))
        } else {
            ("backup", File::open(path).and_then(Stored::spool))
        };
        let stored =
            stored.map_err(|error| Failure::failed(format!("cannot read {}: {error}", path.display())))?;
        Ok(Self::Stream(name, stored))
    }
}

impl Stored {
    /// Keeps a pipe's content, compressed: in a file without a name, or in memory where no disk is writable. `/tmp` is not
    /// tried, because a pod that fills it is evicted.
    fn spool(input: impl Read) -> io::Result<Self> {
        fn compress<W: Write>(mut input: impl Read, mut to: W) -> io::Result<W> {
            let mut head = Vec::new();
            input.by_ref().take(GZIP.len() as u64).read_to_end(&mut head)?;
            let mut input = head.as_slice().chain(input);
            // Kept as it is, so that a cut one is read as far as a file would be.
            if head == GZIP {
                return io::copy(&mut input, &mut to).map(|_| to);
            }
            let mut encoder = GzEncoder::new(to, Compression::fast());
            io::copy(&mut input, &mut encoder)?;
            encoder.finish()
        }
        let mut folders =
            ["TMPDIR", "PAPO_DATA"].into_iter().filter_map(std::env::var_os).chain(["/var/tmp".into()]);
        match folders.find_map(|folder| tempfile::tempfile_in(folder).ok()) {
            Some(file) => compress(input, file).map(Self::File),
            None => compress(input, Vec::new()).map(|bytes| Self::Memory(bytes.into())),
        }
    }

    /// Reads it from the start. Earlier readers must not be used any more.
    pub(super) fn read(&self) -> Result<Box<dyn BufRead>, Failure> {
        let bytes = match self {
            Self::File(file) => {
                file.try_clone().and_then(|mut file| file.rewind().and_then(|()| decompressed(file)))
            }
            Self::Memory(bytes) => decompressed(Cursor::new(Rc::clone(bytes))),
        };
        bytes
            .and_then(refuse_packed)
            .and_then(decoded)
            .map_err(|error| Failure::failed(format!("cannot read the backup: {error}")))
    }
}

fn decompressed(input: impl Read + 'static) -> io::Result<Box<dyn BufRead>> {
    let mut input = BufReader::new(input);
    let is_gzip = input.fill_buf()?.starts_with(GZIP);
    Ok(if is_gzip { Box::new(BufReader::new(MultiGzDecoder::new(input))) } else { Box::new(input) })
}

fn refuse_packed(mut reader: Box<dyn BufRead>) -> io::Result<Box<dyn BufRead>> {
    let head = reader.fill_buf()?;
    match PACKED
        .iter()
        .find(|(_, at, signature)| head.get(*at..).is_some_and(|rest| rest.starts_with(signature)))
    {
        Some((name, ..)) => Err(io::Error::other(format!("it is packed with {name}: unpack it first"))),
        None => Ok(reader),
    }
}

/// Converts UTF-16 to UTF-8. It is recognized by a zero byte beside the first character, since JSON begins with ASCII.
pub(super) fn decoded(mut reader: impl BufRead + 'static) -> io::Result<Box<dyn BufRead>> {
    let encoding = match reader.fill_buf()? {
        [0xff, 0xfe, ..] | [_, 0, ..] => encoding_rs::UTF_16LE,
        [0xfe, 0xff, ..] | [0, _, ..] => encoding_rs::UTF_16BE,
        _ => return Ok(Box::new(reader)),
    };
    Ok(Box::new(BufReader::new(DecodeReaderBytesBuilder::new().encoding(Some(encoding)).build(reader))))
}
