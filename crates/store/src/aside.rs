//! Moving a servidor's data out of its way, and back.

use std::fs::{self, File, Permissions, TryLockError};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};
use std::{io, thread};

use crate::directory::{DataDir, LOG, MARK, beside, with_companions};
use crate::error::{OpenError, SetAsideError};
use crate::stopped::StoppedLog;

/// The time follows it, so the folders sort by their age.
pub(crate) const PREFIX: &str = "aside-";
/// The file of a [`StopRequest`].
const STOP: &str = "stop";
/// Much shorter than a supervisor waits before it starts a servidor again.
const CLAIM_PAUSE: Duration = Duration::from_millis(10);

/// Moves the databases and files of a data directory into a new subdirectory, named by the time, and returns its path. A servidor that starts on the
/// directory afterwards has a new disk. The files keep their names, so that SQLite can still open them.
///
/// # Errors
/// If a servidor is using the directory, if there is nothing to move, or if a file cannot be moved.
pub fn set_aside(dir: impl AsRef<Path>) -> Result<PathBuf, SetAsideError> {
    ClaimedDisk::take(dir.as_ref(), Duration::ZERO)?.set_aside()
}

/// A data directory in which no servidor can start until this is dropped.
#[derive(Debug)]
pub struct ClaimedDisk {
    dir: PathBuf,
    data: Arc<DataDir>,
}

impl ClaimedDisk {
    /// Locks a directory. A servidor that runs there is asked to stop, and is given `patience` for that.
    ///
    /// # Errors
    /// If the directory does not exist, or stays in use.
    pub fn take(dir: &Path, patience: Duration) -> Result<Self, SetAsideError> {
        if !dir.is_dir() {
            return Err(SetAsideError::Nothing { dir: dir.to_path_buf() });
        }
        let deadline = Instant::now() + patience;
        let mut request = None;
        loop {
            match DataDir::claim(dir) {
                Err(OpenError::AlreadyInUse { .. }) if Instant::now() < deadline => {}
                claimed => return Ok(Self { dir: dir.to_owned(), data: claimed? }),
            }
            if request.is_none() {
                request =
                    Some(StopRequest::make(dir).map_err(|error| OpenError::io(&dir.join(STOP), error))?);
            }
            thread::sleep(CLAIM_PAUSE);
        }
    }

    /// Does what [`set_aside`] describes.
    ///
    /// # Errors
    /// If there is nothing to move, or if a file cannot be moved.
    pub fn set_aside(self) -> Result<PathBuf, SetAsideError> {
        let Self { dir, data } = self;
        data.discard_log_copy()?;
        let files = contents(&data, &dir);
        if files.is_empty() {
            return Err(SetAsideError::Nothing { dir });
        }
        let aside = dir.join(format!("{PREFIX}{}", jiff::Timestamp::now().strftime("%Y%m%dT%H%M%S%.6fZ")));
        fs::create_dir(&aside).map_err(failed(&aside))?;
        move_into(&aside, files.iter())?;
        data.sync().map_err(failed(&dir))?;
        Ok(aside)
    }
}

/// Asks the servidor in a directory to stop, also from another container. It counts only while its file is locked, so a command that
/// was killed stops nobody.
#[derive(Debug)]
pub struct StopRequest {
    path: PathBuf,
    _lock: File,
}

impl StopRequest {
    /// Whether somebody is waiting for the servidor in this directory to stop.
    pub fn is_made(dir: &Path) -> bool {
        File::open(dir.join(STOP))
            .is_ok_and(|file| matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock)))
    }

    fn make(dir: &Path) -> io::Result<Self> {
        let path = dir.join(STOP);
        let file = File::create(&path)?;
        // The command may run as root, and the servidor must open the file.
        file.set_permissions(Permissions::from_mode(0o644))?;
        file.lock()?;
        Ok(Self { path, _lock: file })
    }
}

impl Drop for StopRequest {
    fn drop(&mut self) {
        // Without its lock, the file does no harm.
        let _ = fs::remove_file(&self.path);
    }
}

/// Undoes the last [`set_aside`] of a log with entries, and returns the folder that held it. An empty log gives way.
///
/// # Errors
/// If a servidor is using the directory or has stored entries there, if nothing was set aside, or if a file cannot be moved.
pub fn put_back(dir: &Path) -> Result<PathBuf, SetAsideError> {
    let newest = aside_folders(dir).filter(|folder| may_have_entries(folder)).max();
    let aside = newest.ok_or_else(|| SetAsideError::NothingAside { dir: dir.to_path_buf() })?;
    // A log that this process has claimed would count as in use.
    let is_occupied = may_have_entries(dir);
    let data = DataDir::claim(dir)?;
    if is_occupied {
        return Err(SetAsideError::Occupied { dir: dir.to_path_buf(), aside });
    }
    // The database is last in both steps, so that an interrupted call can be repeated.
    if StoppedLog::is_in(dir) {
        for path in contents(&data, dir).iter().rev() {
            let removed = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
            removed.map_err(failed(path))?;
        }
    }
    move_into(dir, contents(&data, &aside).iter().rev())?;
    // The folder stays if somebody has put other files into it.
    let _ = fs::remove_dir(&aside);
    Ok(aside)
}

/// Whether a data directory shows that it had an earlier log, which was set aside or has vanished.
pub fn had_earlier_log(dir: &Path) -> bool {
    // Another user, such as root, may have made the folder.
    let may_hold_chat =
        |folder: &Path| fs::read_dir(folder).is_err() || may_have_entries(folder) || lacks_database(folder);
    lacks_database(dir) || aside_folders(dir).any(|folder| may_hold_chat(&folder))
}

/// Whether the log, with its WAL, has vanished from among the other files of a data directory.
pub fn has_lost_log(dir: &Path) -> bool {
    lacks_database(dir) && !beside(&dir.join(LOG), "-wal").exists()
}

fn lacks_database(folder: &Path) -> bool {
    folder.join(MARK).exists() && matches!(folder.join(LOG).try_exists(), Ok(false))
}

/// Whether a folder has a log that is not known to be empty. Unlike [`has_entries`](crate::has_entries), this changes no file.
pub fn may_have_entries(folder: &Path) -> bool {
    let is_empty = |mut log: StoppedLog| {
        let mut has_entry = false;
        let scanned = log.scan(1, |_| {
            has_entry = true;
            false
        });
        scanned.is_ok() && !has_entry && log.check_end().is_ok()
    };
    StoppedLog::is_in(folder) && !StoppedLog::open(folder).is_ok_and(is_empty)
}

fn aside_folders(dir: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(dir).into_iter().flatten().flatten();
    entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(PREFIX)).map(|entry| entry.path())
}

/// The parts of a servidor's data that exist in `folder`, beginning with the log's database.
fn contents(data: &DataDir, folder: &Path) -> Vec<PathBuf> {
    let mut parts = Vec::new();
    parts.extend(with_companions(&data.log()));
    parts.extend([data.mark(), data.note(), crate::DAMAGED.into(), data.chunks().0]);
    parts.extend(with_companions(&data.views()));
    parts.extend([data.search(), data.snapshot().0]);
    parts
        .iter()
        .map(|part| same_name_in(folder, part))
        .filter(|part| part.symlink_metadata().is_ok())
        .collect()
}

fn move_into<'a>(folder: &Path, paths: impl Iterator<Item = &'a PathBuf>) -> Result<(), SetAsideError> {
    for path in paths {
        fs::rename(path, same_name_in(folder, path)).map_err(failed(path))?;
    }
    File::open(folder).and_then(|folder| folder.sync_all()).map_err(failed(folder))
}

fn same_name_in(folder: &Path, path: &Path) -> PathBuf {
    folder.join(path.file_name().expect("every file of a data directory has a name"))
}

fn failed(path: &Path) -> impl Fn(io::Error) -> SetAsideError {
    move |source| SetAsideError::Io { path: path.to_path_buf(), source }
}
