//! Puts the new log in the place of the old one.
//!
//! After every step the directory is a whole disk: an old one until `log.db` is replaced, then a new one. So an interrupted conversion
//! simply starts again, and the old release may even run in between.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use rusqlite::{Connection, OpenFlags};

use super::{Cause, LOG, MARK, ORIGINAL, UNFINISHED};

/// A change of a data directory.
pub(crate) type Step = fn(&Path) -> Result<(), Cause>;

pub(crate) const STEPS: [Step; 8] = [
    |dir| merge_wal(&dir.join(UNFINISHED)),
    merge_wal,
    keep_original,
    remove_views,
    // Each mark counts the batches of its own log. A log without one is valid.
    |dir| unless_missing(fs::rename(dir.join(MARK), dir.join(ORIGINAL).join(MARK))),
    |dir| Ok(fs::rename(dir.join(UNFINISHED).join(LOG), dir.join(LOG))?),
    |dir| Ok(fs::rename(dir.join(UNFINISHED).join(MARK), dir.join(MARK))?),
    remove_unfinished,
];

/// Takes a step durably, so that a power cut cannot change the order.
pub(super) fn take(step: Step, dir: &Path) -> Result<(), Cause> {
    step(dir)?;
    Ok(File::open(dir)?.sync_all()?)
}

/// Makes the log one file. SQLite would apply a WAL that stayed behind to whichever log is beside it.
fn merge_wal(dir: &Path) -> Result<(), Cause> {
    let log = Connection::open_with_flags(dir.join(LOG), OpenFlags::SQLITE_OPEN_READ_WRITE)?;
    log.pragma_update(None, "synchronous", "FULL")?;
    log.pragma_update(None, "checkpoint_fullfsync", true)?;
    log.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?;
    log.close().map_err(|(_, error)| error)?;
    if dir.join("log.db-wal").try_exists()? {
        return Err(Cause::Io("another program has log.db open: stop it first".to_owned()));
    }
    Ok(())
}

fn keep_original(dir: &Path) -> Result<(), Cause> {
    let (log, original) = (dir.join(LOG), dir.join(ORIGINAL));
    let kept = original.join(LOG);
    if kept.try_exists()? && kept.metadata()?.ino() != log.metadata()?.ino() {
        // An old disk was put back after an earlier conversion, whose original may hold more.
        let mut names = (1..u32::MAX).map(|number| original.with_extension(number.to_string()));
        fs::rename(&original, names.find(|name| !name.exists()).expect("not all names are in use"))?;
    }
    fs::create_dir_all(&original)?;
    // A link takes no space, but not every file system has links.
    if !kept.try_exists()? && fs::hard_link(&log, &kept).is_err() {
        fs::copy(&log, &kept)?;
    }
    File::open(&kept)?.sync_all()?;
    Ok(File::open(&original)?.sync_all()?)
}

fn remove_views(dir: &Path) -> Result<(), Cause> {
    let files = ["views.db", "views.db-wal", "views.db-shm"];
    files.iter().try_for_each(|file| unless_missing(fs::remove_file(dir.join(file))))
}

pub(super) fn remove_unfinished(dir: &Path) -> Result<(), Cause> {
    unless_missing(fs::remove_dir_all(dir.join(UNFINISHED)))
}

fn unless_missing(result: io::Result<()>) -> Result<(), Cause> {
    match result {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error.into()),
        _ => Ok(()),
    }
}
