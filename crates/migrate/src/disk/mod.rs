//! Converts old disks, each by itself.
//!
//! A converted entry depends only on the old log up to it, and on a secret that all servidores share. It keeps its index and epoch, and
//! the disk keeps its identity and vote. So logs that were equal up to some index still are, and replication deals with a lagging disk
//! or an uncommitted end as after any restart.
//!
//! The secret gives the salts. It must not be on the disks, or erased texts could be guessed from their hashes.

mod error;
pub(crate) mod read;
mod switch;
pub(crate) mod translate;
mod write;

use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use papo_protocol::log::{Entry, Index};
use papo_service::Failure;
use papo_store::{StoppedLog, Store};

use error::Cause;
use read::OldLog;
pub(crate) use switch::STEPS;

/// The subdirectory of a data directory that keeps the old log.
pub const ORIGINAL: &str = "original-3e71388";
/// The subdirectory in which the new log is written.
const UNFINISHED: &str = "converting";
/// The file that holds the secret of [`convert_all`] until its last disk is converted.
const SECRET: &str = "conversion.secret";
const LOG: &str = "log.db";
const MARK: &str = "log.mark";

/// Converts a data directory if it is old, and returns whether it was. All disks of a chat need the same `secret`.
///
/// # Errors
/// If an old disk is damaged, full or in use, or there is no secret. Nothing is lost, and the call can be repeated.
pub fn convert(dir: &Path, secret: Option<&str>) -> Result<bool, Failure> {
    convert_with(dir, secret, &STEPS).map_err(|cause| cause.failure(dir))
}

pub(crate) fn convert_with(dir: &Path, secret: Option<&str>, steps: &[switch::Step]) -> Result<bool, Cause> {
    if !read::is_old(dir) && !dir.join(UNFINISHED).exists() {
        return Ok(false);
    }
    let _lock = lock(dir)?;
    switch::remove_unfinished(dir)?;
    if !read::is_old(dir) {
        return Ok(false);
    }
    let secret = secret.ok_or(Cause::NoSecret)?;
    tracing::info!(data = %dir.display(), "converting a disk of the first release (0.1.0)");
    let written = OldLog::open(dir).and_then(|old| write::write(&old, &dir.join(UNFINISHED), secret));
    // A disk that this has filled must have room again for the old release.
    let entries = written.inspect_err(|_| drop(switch::remove_unfinished(dir)))?;
    steps.iter().try_for_each(|step| switch::take(*step, dir))?;
    tracing::info!(entries, original = %dir.join(ORIGINAL).display(), "disk converted");
    Ok(true)
}

/// Converts all disks of a chat on one machine, and says so. Their secret is random, and is in `home` only until all are converted.
///
/// # Errors
/// As [`convert`], and if an old disk has joined disks whose secret is gone.
pub fn convert_all(home: &Path, dirs: &[PathBuf]) -> Result<(), Failure> {
    let path = home.join(SECRET);
    let failed = |error: io::Error| Failure::disk(format!("{}: {error}", path.display()));
    if !path.exists() {
        let (old, others): (Vec<_>, Vec<_>) = dirs.iter().partition(|dir| read::is_old(dir));
        if old.is_empty() {
            return Ok(());
        }
        let converted = others.into_iter().filter(|dir| has_new_log(dir)).count();
        if converted > 0 {
            return Err(error::mixed(&old, converted > dirs.len() / 2));
        }
        draw_secret(home).map_err(failed)?;
    }
    let secret = fs::read_to_string(&path).map_err(failed)?;
    for dir in dirs.iter().filter(|dir| dir.join(LOG).exists()) {
        if convert(dir, Some(&secret))? {
            let original = dir.join(ORIGINAL);
            eprintln!(
                "papo: converted a disk of the first release (0.1.0); the original is in {}",
                original.display()
            );
        } else {
            // It may be too damaged to be recognised. A good copy of it will need the same secret.
            Store::open(dir).map_err(Failure::disk)?;
        }
    }
    fs::remove_file(&path).map_err(failed)
}

/// Translates an old log for a backup, and passes its entries to `each`, as long as both functions return true.
///
/// Returns `None` if the log is not old. Otherwise it returns the committed index, or why the next entry cannot be read.
pub fn scan(
    log: &StoppedLog,
    dir: &Path,
    mut is_wanted: impl FnMut(Index) -> bool,
    mut each: impl FnMut(Entry) -> bool,
) -> Option<Result<Index, String>> {
    if !read::has_promise(log.connection()) {
        return None;
    }
    // A backup holds no salts, so they need no secret.
    let mut translator = translate::Translator::new("");
    // A damaged mark costs no entry.
    let marked = read::mark(dir);
    let scanned = read::scan(log.connection(), *marked.as_ref().unwrap_or(&0), |old| {
        Ok(is_wanted(old.index) && each(translator.translate(old)?))
    });
    Some(scanned.and_then(|committed| marked.map(|_| committed)).map_err(|cause| match cause {
        Cause::Damaged(detail) => format!("{} is damaged: {detail}", dir.join(LOG).display()),
        other => other.to_string(),
    }))
}

fn has_new_log(dir: &Path) -> bool {
    dir.join(LOG).exists() && Store::open(dir).is_ok_and(|store| store.last().index > 0)
}

fn draw_secret(home: &Path) -> io::Result<()> {
    let mut random = [0; 32];
    getrandom::fill(&mut random).map_err(|error| io::Error::other(error.to_string()))?;
    let unfinished = home.join(SECRET).with_extension("new");
    let mut file = File::options().write(true).create(true).truncate(true).mode(0o600).open(&unfinished)?;
    file.write_all(blake3::Hash::from_bytes(random).to_hex().as_bytes())?;
    file.sync_all()?;
    fs::rename(unfinished, home.join(SECRET))?;
    File::open(home)?.sync_all()
}

/// Takes the lock that servidores of every release hold.
fn lock(dir: &Path) -> Result<File, Cause> {
    let file = File::options().write(true).create(true).truncate(false).open(dir.join("lock"))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(Cause::InUse),
        Err(TryLockError::Error(error)) => Err(error.into()),
    }
}
