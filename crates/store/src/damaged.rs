//! The folder `damaged`: a log as it was before the rows that could not be read were left out.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use crate::directory::{DataDir, LOG, MARK, NOTE, beside, create_subfolder};

/// The name of that folder in a data directory.
pub const DAMAGED: &str = "damaged";

impl DataDir {
    fn damaged(&self) -> PathBuf {
        self.log().with_file_name(DAMAGED)
    }

    pub(crate) fn has_damaged_log(&self) -> bool {
        self.damaged().exists()
    }

    /// Keeps the log that is about to be replaced, unless an earlier one is kept: that has all the rows which were left out since.
    pub(crate) fn keep_damaged_log(&self) {
        let folder = self.damaged();
        if let Err(error) = keep(&self.log(), &folder).and_then(|()| self.sync_folder_of(&folder.join(LOG))) {
            tracing::warn!(%error, folder = %folder.display(), "cannot keep the damaged log");
        }
    }

    /// Deletes it, because nothing is erased from it.
    pub(crate) fn discard_damaged_log(&self) {
        let folder = self.damaged();
        match self.while_present(|| fs::remove_dir_all(&folder)) {
            Some(Ok(())) => tracing::info!("the log is whole again, and its damaged file is deleted"),
            Some(Err(error)) if error.kind() != io::ErrorKind::NotFound => {
                tracing::error!(%error, folder = %folder.display(), "cannot delete the damaged log: delete it");
            }
            _ => {}
        }
    }
}

fn keep(log: &Path, folder: &Path) -> io::Result<()> {
    let kept = folder.join(LOG);
    if kept.try_exists()? {
        return Ok(());
    }
    create_subfolder(folder)?;
    let unless_missing = |result: io::Result<()>| match result {
        Err(error) if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::AlreadyExists) => {
            Ok(())
        }
        result => result,
    };
    // These two go on changing. Links take no room, and open no file, which would release SQLite's locks.
    for name in [MARK, NOTE] {
        unless_missing(fs::copy(log.with_file_name(name), folder.join(name)).map(drop))?;
    }
    unless_missing(fs::hard_link(beside(log, "-wal"), beside(&kept, "-wal")))?;
    fs::hard_link(log, kept)
}
