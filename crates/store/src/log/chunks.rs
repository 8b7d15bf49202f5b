//! The bytes of files, beside `log.db`: one disk file for each chunk, named by the position of its entry.
//!
//! In a row they could be overwritten, but their space would never be free again. And every start would read them.
//!
//! **Bytes are synced before their row is committed, and removed after it is erased or dropped.** A crash in between leaves a
//! file too many, which the next start removes. A position never has two contents, so writing a file again changes nothing.
//!
//! A file may still be missing: something has removed it, or its entry came from a servidor that lacked it. That is no damage
//! to the log, and [mending](papo_chat::repair) deals with it.

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use papo_protocol::log::{Blob, Entry, Index, Position};

use crate::directory::{DataDir, FILES, create_subfolder};
use crate::disk_error::DiskError;

/// A folder has the chunks of this many entries.
const FOLDER_ENTRIES: Index = 1 << 16;

/// The folder of all chunks, and the last folder in it that is known to be durable.
#[derive(Clone, Debug)]
pub(crate) struct Chunks(pub(crate) PathBuf, Option<PathBuf>);

/// Whether the disk should have bytes for this entry.
pub(crate) fn has_file(entry: &Entry) -> bool {
    entry.chunk().is_some_and(|chunk| chunk.digest().is_some())
}

impl Chunks {
    pub(crate) const fn new(path: PathBuf) -> Self {
        Self(path, None)
    }

    fn folder(&self, index: Index) -> PathBuf {
        self.0.join((index / FOLDER_ENTRIES).to_string())
    }

    pub(crate) fn path(&self, Position { epoch, index }: Position) -> PathBuf {
        self.folder(index).join(format!("{index}-{epoch}"))
    }

    /// Stores the bytes of these entries, and waits until they are durable.
    pub(crate) fn write<'a>(&mut self, entries: impl Iterator<Item = &'a Entry>) -> io::Result<()> {
        let mut folders = BTreeSet::new();
        let entries: Vec<_> = entries.filter(|entry| has_file(entry) && !entry.lacks_bytes()).collect();
        // Some at a time, so that they share their way to the disk without using up the open files.
        for some in entries.chunks(16) {
            let mut written = Vec::new();
            for entry in some {
                let folder = self.folder(entry.index);
                // A folder that exists may be that of a process which ended before it had synced it.
                if folders.insert(folder.clone()) && (self.1.as_ref() != Some(&folder) || !folder.exists()) {
                    create_subfolder(&self.0)?;
                    create_subfolder(&folder)?;
                    folder.ancestors().skip(1).take(2).try_for_each(sync)?;
                    self.1 = Some(folder);
                }
                let mut file = OpenOptions::new()
                    .write(true)
                    .create(true)
                    .truncate(false)
                    .open(self.path(entry.position()))?;
                file.write_all(entry.bytes().expect("the others are left out"))?;
                written.push(file);
            }
            written.iter().try_for_each(File::sync_data)?;
        }
        folders.iter().try_for_each(|folder| sync(folder))
    }

    /// Puts the bytes of an entry in the place of whatever is there, and reads them back.
    pub(crate) fn replace(&mut self, entry: &Entry) -> Result<Blob, DiskError> {
        remove_any(&self.path(entry.position()))?;
        self.write(std::iter::once(entry))?;
        self.read(entry)
    }

    /// Reads and checks the bytes of an entry that [has a file](has_file).
    pub(crate) fn read(&self, entry: &Entry) -> Result<Blob, DiskError> {
        // What has taken the file's place may be huge, or a pipe.
        self.check(entry)?;
        self.verify(entry, fs::read(self.path(entry.position())))
    }

    fn verify(&self, entry: &Entry, read: io::Result<Vec<u8>>) -> Result<Blob, DiskError> {
        let bytes = read.map_err(|error| self.lost(entry, error))?;
        let blob = Blob(bytes.into());
        let is_intact = entry.chunk().and_then(|chunk| chunk.digest()) == Some(&blob.digest());
        if is_intact { Ok(blob) } else { Err(self.damaged(entry, "is not what was written")) }
    }

    /// Checks that the file of an entry is there, without reading it.
    pub(crate) fn check(&self, entry: &Entry) -> Result<(), DiskError> {
        let Some(chunk) = entry.chunk().filter(|_| has_file(entry)) else { return Ok(()) };
        let found = fs::metadata(self.path(entry.position())).map_err(|error| self.lost(entry, error))?;
        if found.is_file() && found.len() == u64::from(chunk.len) {
            Ok(())
        } else {
            Err(self.damaged(entry, "has the wrong size"))
        }
    }

    fn lost(&self, entry: &Entry, error: io::Error) -> DiskError {
        if error.kind() == io::ErrorKind::NotFound { self.damaged(entry, "is missing") } else { error.into() }
    }

    fn damaged(&self, entry: &Entry, how: &str) -> DiskError {
        DiskError::damaged(format!(
            "the chunk of entry {}, {}, {how}",
            entry.index,
            self.path(entry.position()).display()
        ))
    }

    /// Removes the files of these entries, as far as they exist, for good. One that fails does not keep the others.
    pub(crate) fn remove(&self, positions: impl IntoIterator<Item = Position>) -> io::Result<()> {
        let mut folders = BTreeSet::new();
        let mut result = Ok(());
        for position in positions {
            match remove_any(&self.path(position)) {
                Ok(true) => drop(folders.insert(self.folder(position.index))),
                Ok(false) => {}
                Err(error) => result = Err(error),
            }
        }
        let synced = folders.iter().try_for_each(|folder| match sync(folder) {
            Err(error) if is_absent(&error) => Ok(()),
            synced => synced,
        });
        synced.and(result)
    }

    fn may_exist(&self, position: Position) -> bool {
        !self.path(position).symlink_metadata().is_err_and(|error| is_absent(&error))
    }

    /// The positions of all files after an index.
    pub(crate) fn after(&self, index: Index) -> io::Result<Vec<Position>> {
        let mut found = Vec::new();
        for folder in names(&self.0)? {
            if folder.parse().is_ok_and(|number: Index| number >= index / FOLDER_ENTRIES) {
                found.extend(names(&self.0.join(folder))?.iter().filter_map(|name| {
                    let (index, epoch) = name.split_once('-')?;
                    Some(Position { index: index.parse().ok()?, epoch: epoch.parse().ok()? })
                }));
            }
        }
        found.retain(|position| position.index > index);
        Ok(found)
    }
}

impl DataDir {
    /// Like [`Chunks::read`], also after the directory was moved.
    pub(crate) fn read_chunk(&self, entry: &Entry) -> Result<Blob, DiskError> {
        if entry.chunk().is_some_and(|chunk| chunk.len == 0) {
            return Ok(Blob::default());
        }
        let chunks = self.chunks();
        let relative = Chunks::new(FILES.into()).path(entry.position());
        chunks.read(entry).or_else(|error| {
            if self.is_gone() { chunks.verify(entry, self.read(&relative)) } else { Err(error) }
        })
    }

    /// Removes the files of erased chunks. One that the disk refuses to remove must not stop the chat, and is tried again.
    pub(crate) fn erase_chunks(&self, positions: &[Position]) -> io::Result<()> {
        let mut unerased = self.unerased_chunks.lock();
        let chunks = self.chunks();
        let Err(error) = chunks.remove(positions.iter().copied()) else { return Ok(()) };
        let left: Vec<_> = positions.iter().copied().filter(|position| chunks.may_exist(*position)).collect();
        let Some(first) = left.first() else { return Err(error) };
        let example = chunks.path(*first);
        tracing::error!(%error, count = left.len(), example = %example.display(), "chunks of deleted files cannot be removed");
        unerased.extend(left);
        Ok(())
    }

    /// Tries again what [`DataDir::erase_chunks`] has left, and returns how many files are still left.
    pub(crate) fn erase_chunks_again(&self) -> u64 {
        let mut unerased = self.unerased_chunks.lock();
        let chunks = self.chunks();
        unerased
            .retain(|position| !matches!(self.while_present(|| chunks.remove([*position])), Some(Ok(()))));
        unerased.len() as u64
    }
}

/// Removes a file, or a folder that has taken its place. Returns whether there was one.
fn remove_any(path: &Path) -> io::Result<bool> {
    match fs::remove_file(path) {
        Err(error) if is_absent(&error) => Ok(false),
        Err(_) if path.is_dir() => fs::remove_dir_all(path).map(|()| true),
        removed => removed.map(|()| true),
    }
}

fn is_absent(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::NotADirectory)
}

fn names(folder: &Path) -> io::Result<Vec<String>> {
    match fs::read_dir(folder) {
        Ok(files) => files.map(|file| Ok(file?.file_name().to_string_lossy().into_owned())).collect(),
        Err(error) if is_absent(&error) => Ok(Vec::new()),
        Err(error) => Err(error),
    }
}

fn sync(folder: &Path) -> io::Result<()> {
    File::open(folder)?.sync_all()
}
