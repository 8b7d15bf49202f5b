//! The data directory: its files, and the lock that lets only one process use it.

use std::fs::{self, File, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustix::fs::{FlockOperation, flock, statvfs};

use crate::error::{OpenError, SetAsideError};
use crate::log::{Chunks, ReadConnections, copy};
use crate::snapshot::SnapshotFolder;

pub(crate) const LOCK: &str = "lock";
pub(crate) const LOG: &str = "log.db";
/// Earlier releases delete this folder when they start, so a rollback leaves no copy whose texts nothing would erase.
const LOG_COPY: &str = "converting/rewritten.db";
const VIEWS: &str = "views.db";
pub(crate) const MARK: &str = "log.mark";
pub(crate) const FILES: &str = "files";
const SEARCH: &str = "search";
const SNAPSHOT: &str = "snapshot";
/// The folder in which `papo restore` prepares what it then moves beside it.
pub const RESTORING: &str = "restoring";

/// The last bytes of the disk are left to the log.
pub(crate) const LOG_RESERVE: u64 = 32 << 20;

/// A data directory that this process has locked, until this is dropped.
#[derive(Debug)]
pub(crate) struct DataDir {
    path: PathBuf,
    pub(crate) readers: ReadConnections,
    _lock: File,
}

impl DataDir {
    /// Creates the directory if necessary, and locks it. The kernel releases the lock when the process ends, however it ends.
    pub(crate) fn claim(path: &Path) -> Result<Arc<Self>, OpenError> {
        create(path).map_err(|error| OpenError::io(path, error))?;
        let file = path.join(LOCK);
        let lock = OpenOptions::new()
            .write(true)
            .create(true)
            .truncate(false)
            .open(&file)
            .map_err(|error| OpenError::io(&file, error))?;
        match flock(&lock, FlockOperation::NonBlockingLockExclusive) {
            Ok(()) => Ok(Arc::new(Self {
                path: path.to_path_buf(),
                readers: ReadConnections::default(),
                _lock: lock,
            })),
            Err(rustix::io::Errno::WOULDBLOCK) => Err(OpenError::AlreadyInUse { dir: path.to_path_buf() }),
            Err(errno) => Err(OpenError::io(&file, errno.into())),
        }
    }

    pub(crate) fn log(&self) -> PathBuf {
        self.path.join(LOG)
    }

    pub(crate) fn log_copy(&self) -> PathBuf {
        self.path.join(LOG_COPY)
    }

    /// Deletes what an interrupted rewrite of the log has left.
    pub(crate) fn discard_log_copy(&self) -> Result<(), OpenError> {
        let path = self.log_copy();
        copy::discard(&path).map_err(|error| OpenError::io(&path, error))
    }

    pub(crate) fn views(&self) -> PathBuf {
        self.path.join(VIEWS)
    }

    pub(crate) fn search(&self) -> PathBuf {
        self.path.join(SEARCH)
    }

    pub(crate) fn mark(&self) -> PathBuf {
        self.path.join(MARK)
    }

    pub(crate) fn chunks(&self) -> Chunks {
        Chunks::new(self.path.join(FILES))
    }

    pub(crate) fn snapshot(&self) -> SnapshotFolder {
        SnapshotFolder(self.path.join(SNAPSHOT))
    }

    /// Makes creations, renames and deletions in the directory survive a crash.
    pub(crate) fn sync(&self) -> io::Result<()> {
        File::open(&self.path)?.sync_all()
    }
}

fn create(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        return Ok(());
    }
    fs::create_dir_all(path)?;
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => File::open(parent)?.sync_all(),
        _ => Ok(()),
    }
}

/// The file that SQLite keeps beside the database at `path`: its WAL (`-wal`) or the index of that (`-shm`).
pub(crate) fn beside(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    PathBuf::from(name)
}

/// The path of a database, and those of the files that belong to it.
pub(crate) fn with_companions(path: &Path) -> [PathBuf; 3] {
    [path.to_path_buf(), beside(path, "-wal"), beside(path, "-shm")]
}

/// The bytes that this user can still write to the disk of `path`.
pub(crate) fn free_bytes(path: &Path) -> io::Result<u64> {
    let disk = statvfs(path)?;
    Ok(disk.f_bavail * disk.f_frsize)
}

/// The used and free space on a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskUsage {
    /// Bytes that the databases in the data directory occupy.
    pub used: u64,
    /// Bytes that this user can still write. They include an unfinished copy of the log, which gives way.
    pub free: u64,
    /// Bytes that the whole disk has.
    pub size: u64,
    /// How many more files the disk can hold, besides some that are kept for everything but uploads.
    pub spare_files: u64,
}

/// Returns how much space the data directory uses, and how much is free on its disk.
///
/// # Errors
/// If the directory cannot be read.
pub fn disk_usage(dir: impl AsRef<Path>) -> io::Result<DiskUsage> {
    use std::os::unix::fs::MetadataExt;

    /// The unit in which `stat` counts, whatever the block size of the file system.
    const BLOCK: u64 = 512;
    let dir = dir.as_ref();
    let mut used = 0;
    for file in fs::read_dir(dir)?.chain(fs::read_dir(dir.join(SEARCH)).into_iter().flatten()) {
        match file?.metadata() {
            Ok(metadata) if metadata.is_file() => used += metadata.blocks() * BLOCK,
            Ok(_) => {}
            // SQLite may remove its own files at any time.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(error),
        }
    }
    let copy = fs::metadata(dir.join(LOG_COPY)).map_or(0, |copy| copy.blocks() * BLOCK);
    let disk = statvfs(dir)?;
    // Some file systems have no such limit, and report 0.
    let kept = (disk.f_files / 8).min(1 << 16);
    let spare_files = if disk.f_files == 0 { u64::MAX } else { disk.f_favail.saturating_sub(kept) };
    Ok(DiskUsage {
        used,
        free: disk.f_bavail * disk.f_frsize + copy,
        size: disk.f_blocks * disk.f_frsize,
        spare_files,
    })
}

/// Whether a data directory may hold any part of a chat. One that is in use or cannot be read counts as holding one.
pub fn has_entries(dir: &Path) -> bool {
    /// Far more than a log without entries takes.
    const EMPTY_BYTES: u64 = 256 << 10;
    match fs::metadata(dir.join(LOG)) {
        Err(error) => error.kind() != io::ErrorKind::NotFound,
        Ok(log) => log.len() > EMPTY_BYTES || !crate::Store::open(dir).is_ok_and(|it| it.last().index == 0),
    }
}

/// Keeps servidores out of a directory that is being restored, where they would serve a part of the chat or found an empty one.
///
/// # Errors
/// If a restore is running there, or was interrupted.
pub fn refuse_unfinished_restore(dir: &Path) -> Result<(), String> {
    if !dir.join(RESTORING).exists() {
        return Ok(());
    }
    Err(format!(
        "{} holds an unfinished restore, so no chat starts there. Let `papo restore` end, or run it again: it continues. To give up and \
         start an empty chat, delete the folder {}",
        dir.display(),
        dir.join(RESTORING).display()
    ))
}

/// Moves the databases and files of a data directory into a new subdirectory, named by the time, and returns its path. A servidor that starts on the
/// directory afterwards has a new disk. The files keep their names, so that SQLite can still open them.
///
/// # Errors
/// If a servidor is using the directory, if there is nothing to move, or if a file cannot be moved.
pub fn set_aside(dir: impl AsRef<Path>) -> Result<PathBuf, SetAsideError> {
    let dir = dir.as_ref();
    if !dir.is_dir() {
        return Err(SetAsideError::Nothing { dir: dir.to_path_buf() });
    }
    let data = DataDir::claim(dir)?;
    data.discard_log_copy()?;
    let mut files = Vec::new();
    files.extend(with_companions(&data.log()));
    files.extend([data.mark(), data.chunks().0]);
    files.extend(with_companions(&data.views()));
    files.push(data.search());
    files.push(data.snapshot().0);
    files.retain(|file| file.symlink_metadata().is_ok());
    if files.is_empty() {
        return Err(SetAsideError::Nothing { dir: dir.to_path_buf() });
    }
    let aside = dir.join(format!("aside-{}", jiff::Timestamp::now().strftime("%Y%m%dT%H%M%S%.6fZ")));
    fs::create_dir(&aside).map_err(|source| SetAsideError::Io { path: aside.clone(), source })?;
    for path in files {
        let name = path.file_name().expect("every file of a data directory has a name");
        fs::rename(&path, aside.join(name))
            .map_err(|source| SetAsideError::Io { path: path.clone(), source })?;
    }
    let synced = File::open(&aside).and_then(|made| made.sync_all()).and_then(|()| data.sync());
    synced.map_err(|source| SetAsideError::Io { path: aside.clone(), source })?;
    Ok(aside)
}
