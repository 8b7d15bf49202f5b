//! The data directory: its files, and the lock that lets only one process use it.

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use papo_protocol::log::{ErasableData, Position};
use papo_service::restrict_existing;
use parking_lot::{Mutex, RwLock};
use rustix::fs::{FlockOperation, Mode, OFlags, flock, openat, statvfs};

use crate::aside;
use crate::ballast::{BALLAST, Ballast};
use crate::chunk_thread::BOOKMARK;
use crate::damaged::DAMAGED;
use crate::error::OpenError;
use crate::log::{Chunks, ReadConnections, copy};
use crate::presence::LogFiles;
use crate::room::DiskSpace;
use crate::snapshot::SnapshotFolder;

pub(crate) const LOCK: &str = "lock";
pub(crate) const LOG: &str = "log.db";
/// Earlier releases delete this folder when they start, so a rollback leaves no copy whose texts nothing would erase.
const LOG_COPY: &str = "converting/rewritten.db";
const SALVAGED_LOG: &str = "converting/salvaged.db";
const CONVERTING: &str = "converting";
pub(crate) const VIEWS: &str = "views.db";
pub(crate) const MARK: &str = "log.mark";
/// The file that repeats what the servidor has promised.
pub const NOTE: &str = "log.note";
pub(crate) const FILES: &str = "files";
const SEARCH: &str = "search";
const SNAPSHOT: &str = "snapshot";
/// The file with which a servidor tries whether its disk takes writes.
pub const PROBE: &str = "probe";
/// The folder in which `papo restore` prepares what it then moves beside it.
pub const RESTORING: &str = "restoring";

/// A data directory that this process has locked, until this is dropped.
#[derive(Debug)]
pub(crate) struct DataDir {
    path: PathBuf,
    pub(crate) readers: ReadConnections,
    /// The files that the writer has open. Locked while it replaces them.
    pub(crate) open_log: RwLock<Option<LogFiles>>,
    /// The erased chunks whose files the disk has refused to remove. Locked while such a file is removed or replaced.
    pub(crate) unerased_chunks: Mutex<BTreeSet<Position>>,
    /// The erasures whose rows could not be reached. The writer tries them again after a rewrite.
    pub(crate) unerased_texts: Mutex<BTreeSet<ErasableData>>,
    /// Whether a write has met a damaged page, which only a rewrite of the log gets rid of.
    pub(crate) has_damaged_page: AtomicBool,
    pub(crate) ballast: Ballast,
    folder: File,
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
                open_log: RwLock::default(),
                unerased_chunks: Mutex::default(),
                unerased_texts: Mutex::default(),
                has_damaged_page: AtomicBool::new(false),
                ballast: Ballast::of(path),
                folder: File::open(path).map_err(|error| OpenError::io(path, error))?,
                _lock: lock,
            })),
            Err(rustix::io::Errno::WOULDBLOCK) => Err(OpenError::AlreadyInUse { dir: path.to_path_buf() }),
            Err(errno) => Err(OpenError::io(&file, errno.into())),
        }
    }

    /// Whether the path no longer leads to the open log. Whatever it leads to instead must be left alone.
    pub(crate) fn is_gone(&self) -> bool {
        let open_log = self.open_log.read();
        open_log.is_some() && *open_log != LogFiles::at(&self.log()).ok()
    }

    /// Does `work` on files that it finds by their paths. Returns `None` if the directory is gone before or after it.
    pub(crate) fn while_present<T>(&self, work: impl FnOnce() -> T) -> Option<T> {
        if self.is_gone() {
            return None;
        }
        let result = work();
        (!self.is_gone()).then_some(result)
    }

    /// Reads a file of the directory, also after the directory was moved or covered by a mount.
    pub(crate) fn read(&self, relative: &Path) -> io::Result<Vec<u8>> {
        let file = openat(&self.folder, relative, OFlags::RDONLY | OFlags::CLOEXEC, Mode::empty())?;
        let mut bytes = Vec::new();
        File::from(file).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// A disk that cannot be measured counts as full.
    pub(crate) fn space(&self) -> DiskSpace {
        DiskSpace::at(&self.path).unwrap_or(DiskSpace { size: u64::MAX, free: 0 })
    }

    pub(crate) fn log(&self) -> PathBuf {
        self.path.join(LOG)
    }

    pub(crate) fn log_copy(&self) -> PathBuf {
        self.path.join(LOG_COPY)
    }

    /// Where a complete copy of a damaged log waits to replace it.
    pub(crate) fn salvaged_log(&self) -> PathBuf {
        self.path.join(SALVAGED_LOG)
    }

    /// Deletes what an interrupted rewrite of the log has left.
    pub(crate) fn discard_log_copy(&self) -> Result<(), OpenError> {
        let discard = |path: &PathBuf| copy::discard(path).map_err(|error| OpenError::io(path, error));
        [self.log_copy(), self.salvaged_log()].iter().try_for_each(discard)
    }

    pub(crate) fn note(&self) -> PathBuf {
        self.path.join(NOTE)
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
        self.folder.sync_all()
    }

    /// The same for a subfolder, and the file in it.
    pub(crate) fn sync_folder_of(&self, file: &Path) -> io::Result<()> {
        File::open(file.parent().unwrap_or(&self.path))?.sync_all()?;
        self.sync()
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

/// Creates a folder unless it exists. Its parent must exist, so that a data directory that is gone stays gone.
pub(crate) fn create_subfolder(path: &Path) -> io::Result<()> {
    match fs::create_dir(path) {
        Err(_) if path.is_dir() => Ok(()),
        created => created,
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
    /// How many of the used bytes the ballast can give up.
    pub ballast: u64,
}

impl DiskUsage {
    /// The size of the disk, and what is left of it.
    pub const fn space(self) -> DiskSpace {
        DiskSpace { size: self.size, free: self.free }
    }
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
        ballast: Ballast::of(dir).bytes(),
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

/// Restricts to their owner the files that an earlier release has left in a data directory.
pub fn restrict_data(dir: &Path) {
    // The chunks' folder may be a link or a mount point, where the walk through the directory stops.
    restrict_existing(&dir.join(FILES), |name| name.parse::<u64>().is_ok());
    let names = [LOCK, FILES, SEARCH, SNAPSHOT, CONVERTING, PROBE, NOTE, DAMAGED, BALLAST];
    let prefixes = [LOG, MARK, VIEWS, BOOKMARK, aside::PREFIX, "original-"];
    restrict_existing(dir, |name| names.contains(&name) || prefixes.iter().any(|it| name.starts_with(it)));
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
