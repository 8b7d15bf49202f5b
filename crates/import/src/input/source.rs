//! The input of an import. It is read several times, because it is checked before anything is written.

use std::cell::RefCell;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use flate2::bufread::MultiGzDecoder;
use papo_import_formats::decoded;
use papo_service::{Failure, MessageReserve};

use super::spool::{Mode, Spool};
use crate::backup::RECORD_FILES;

const BLOCK_BYTES: usize = 64 << 10;
const GZIP: &[u8] = b"\x1f\x8b";
/// A zip without files begins with its end.
const EMPTY_ZIP: &[u8] = b"PK\x05\x06";
/// A longer text is not taken for an empty one.
const BLANK_BYTES: u64 = 16 << 10;
/// The formats that are not unpacked here: name, and position and bytes of the signature.
const PACKED: [(&str, usize, &[u8]); 8] = [
    ("xz", 0, b"\xfd7zXZ\0"),
    ("zip", 0, b"PK\x03\x04"),
    ("zstd", 0, b"\x28\xb5\x2f\xfd"),
    ("7-Zip", 0, b"7z\xbc\xaf\x27\x1c"),
    ("RAR", 0, b"Rar!\x1a\x07"),
    ("bzip2", 0, b"BZh"),
    ("tar", 257, b"ustar\0"),
    ("tar", 257, b"ustar  \0"),
];

/// A directory of files, or one stream.
pub enum Source {
    /// The path of the directory.
    Directory(PathBuf),
    /// With its name in messages.
    Stream(&'static str, Stored),
}

/// A stream that can be read again, also by several readers at a time.
#[derive(Clone)]
pub struct Stored(Rc<RefCell<Shared>>);

struct Shared {
    medium: Medium,
    /// Why a read has failed. Readers of records take that for the end of a cut backup.
    failure: Option<String>,
}

enum Medium {
    File(File),
    Remote(Box<dyn Fn(u64) -> io::Result<Vec<u8>>>),
    Pipe(Spool),
}

impl Source {
    /// Opens a folder or a file, but no pipe.
    pub(crate) fn open(path: &Path) -> Result<Self, Failure> {
        if path.is_dir() {
            return Ok(Self::Directory(path.to_owned()));
        }
        let unreadable = |error| Failure::failed(format!("cannot read {}: {error}", path.display()));
        Ok(Stored::file(File::open(path).map_err(unreadable)?).into())
    }

    /// The names under which its records are counted.
    pub(crate) fn files(&self) -> Vec<&'static str> {
        match self {
            Self::Directory(_) => RECORD_FILES.to_vec(),
            Self::Stream(name, _) => vec![name],
        }
    }

    /// Fails if some of it could not be read.
    pub(crate) fn require_read(&self) -> Result<(), Failure> {
        let Self::Stream(_, stored) = self else { return Ok(()) };
        stored.0.borrow().failure.as_ref().map_or(Ok(()), |why| Err(unreadable(why)))
    }

    /// Call it after the records. Returns how many bytes of files can be read twice.
    pub(crate) fn keep_files(&self, reserve: MessageReserve) -> u64 {
        let room = self.with_spool(|spool| {
            spool.mode = Mode::Keep;
            spool.room_for_files(reserve)
        });
        room.unwrap_or(u64::MAX)
    }

    /// What has not been read yet is read only once.
    pub(crate) fn keep_no_more(&self) {
        self.with_spool(|spool| spool.mode = Mode::Pass);
    }

    fn with_spool<T>(&self, then: impl FnOnce(&mut Spool) -> T) -> Option<T> {
        let Self::Stream(_, stored) = self else { return None };
        match &mut stored.0.borrow_mut().medium {
            Medium::Pipe(spool) => Some(then(spool)),
            _ => None,
        }
    }
}

impl From<Stored> for Source {
    fn from(stored: Stored) -> Self {
        Self::Stream("backup", stored)
    }
}

impl Stored {
    fn new(medium: Medium) -> Self {
        Self(Rc::new(RefCell::new(Shared { medium, failure: None })))
    }

    /// An open file.
    pub fn file(file: File) -> Self {
        Self::new(Medium::File(file))
    }

    /// An object in a bucket. `read_at` returns some bytes from an offset on, and none at the end.
    pub fn remote(read_at: impl Fn(u64) -> io::Result<Vec<u8>> + 'static) -> Self {
        Self::new(Medium::Remote(Box::new(read_at)))
    }

    pub(crate) fn pipe(spool: Spool) -> Self {
        Self::new(Medium::Pipe(spool))
    }

    /// Reads its bytes as they are, from the start.
    pub fn bytes(&self) -> impl Read + 'static {
        Reader { stored: self.clone(), block: Cursor::default(), next: 0 }
    }

    /// Reads its text from the start.
    pub(crate) fn read(&self) -> Result<Box<dyn BufRead>, Failure> {
        decompressed(self.bytes()).and_then(refuse_packed).and_then(decoded).map_err(unreadable)
    }

    /// Whether its text has nothing but white space. Zeros count too, because they are all that an empty tar has.
    pub(crate) fn is_blank(&self) -> Result<bool, Failure> {
        let mut text = Vec::new();
        // A stream that breaks off is damaged, which its reader reports.
        let is_all = self
            .read()?
            .take(BLANK_BYTES)
            .read_to_end(&mut text)
            .is_ok_and(|length| (length as u64) < BLANK_BYTES);
        let is_blank = |letter: char| letter.is_whitespace() || matches!(letter, '\0' | '\u{feff}');
        Ok(is_all && (text.starts_with(EMPTY_ZIP) || String::from_utf8_lossy(&text).chars().all(is_blank)))
    }
}

fn unreadable(why: impl std::fmt::Display) -> Failure {
    Failure::failed(format!("cannot read the backup: {why}"))
}

impl Medium {
    /// The block at `position`, which is empty at the end, and the position of the next.
    fn block(&mut self, position: u64) -> io::Result<(Vec<u8>, u64)> {
        let block = match self {
            Self::Pipe(spool) => return spool.block(position),
            Self::Remote(read_at) => read_at(position)?,
            Self::File(file) => {
                let mut block = vec![0; BLOCK_BYTES];
                let length = file.read_at(&mut block, position)?;
                block.truncate(length);
                block
            }
        };
        let next = position + block.len() as u64;
        Ok((block, next))
    }
}

struct Reader {
    stored: Stored,
    block: Cursor<Vec<u8>>,
    next: u64,
}

impl Read for Reader {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        if self.block.fill_buf()?.is_empty() {
            let Shared { medium, failure } = &mut *self.stored.0.borrow_mut();
            let (block, next) =
                medium.block(self.next).inspect_err(|error| *failure = Some(error.to_string()))?;
            (self.block, self.next) = (Cursor::new(block), next);
        }
        self.block.read(to)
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
        Some((name @ ("zip" | "tar"), ..)) => Err(io::Error::other(format!(
            "this is no export of Slack (users.json and channels.json) or Mattermost (a .jsonl file). \
             If it is a backup, it is packed with {name}: unpack it first"
        ))),
        Some((name, ..)) => Err(io::Error::other(format!("it is packed with {name}: unpack it first"))),
        None => Ok(reader),
    }
}
