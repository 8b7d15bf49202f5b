//! The folder in which a restore works. No servidor starts beside it, so nothing half restored ever serves.
//!
//! The folder outlasts a failure, or the next start would found an empty chat in the place of the lost one.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use papo_archive::Downloads;
use papo_service::Failure;
use papo_store::RESTORING;

/// The two names of the subfolder with the disks. Renaming it decides whether the next run discards or publishes them.
const UNFINISHED: &str = "unfinished";
const COMPLETE: &str = "complete";
const DOWNLOADS: &str = "downloads";

/// A directory that only this process restores into.
pub(super) struct Staging {
    dir: PathBuf,
    lock: File,
    is_first_attempt: bool,
}

impl Staging {
    /// Returns `None` if an earlier run had only its last step left, which is now done.
    pub(super) fn lock(dir: &Path) -> Result<Option<Self>, Failure> {
        papo_service::restrict_existing(dir, |name| name == RESTORING);
        let opened = fs::create_dir_all(dir).and_then(|()| File::open(dir));
        let lock = opened.map_err(|error| Failure::config(format!("data: {}: {error}", dir.display())))?;
        // Some network file systems cannot lock a directory. The store's own lock has to do there.
        if let Err(fs::TryLockError::WouldBlock) = lock.try_lock() {
            return Err(Failure::failed(format!("another restore is running in {}", dir.display())));
        }
        let staging = Self { dir: dir.to_owned(), lock, is_first_attempt: !dir.join(RESTORING).exists() };
        if staging.path(COMPLETE).exists() {
            return staging.explain(staging.move_out()).map(|()| None);
        }
        Ok(Some(staging))
    }

    fn path(&self, name: &str) -> PathBuf {
        self.dir.join(RESTORING).join(name)
    }

    fn explain(&self, result: io::Result<()>) -> Result<(), Failure> {
        result.map_err(|error| Failure::disk(format!("{}: {error}", self.dir.join(RESTORING).display())))
    }

    pub(super) const fn is_first_attempt(&self) -> bool {
        self.is_first_attempt
    }

    /// Keeps servidores out of the directory, until the restore is published or abandoned.
    pub(super) fn guard(&self) -> Result<(), Failure> {
        self.explain(fs::create_dir_all(self.dir.join(RESTORING)).and_then(|()| self.lock.sync_all()))
    }

    /// Removes all that any attempt has left, and lets servidores start.
    pub(super) fn abandon(&self) -> Result<(), Failure> {
        self.explain(remove(&self.work()).and_then(|()| remove(&self.path(DOWNLOADS))))?;
        // What cannot be removed keeps the servidores out, and they say so.
        drop(fs::remove_dir(self.dir.join(RESTORING)));
        Ok(())
    }

    /// The folder that is filled like the directory itself.
    pub(super) fn work(&self) -> PathBuf {
        self.path(UNFINISHED)
    }

    pub(super) fn downloads(&self) -> Downloads {
        Downloads(self.path(DOWNLOADS))
    }

    /// Removes the disks of an attempt, but keeps the chunks of the first.
    pub(super) fn clear(&self, first_disk: &Path) -> Result<(), Failure> {
        let kept = self.downloads().keep_chunks_of(first_disk);
        self.explain(remove(&self.work()).and(kept))
    }

    pub(super) fn publish(&self) -> Result<(), Failure> {
        let renamed = sync(&self.path(UNFINISHED))
            .and_then(|()| fs::rename(self.path(UNFINISHED), self.path(COMPLETE)));
        self.explain(renamed.and_then(|()| sync(&self.dir.join(RESTORING))).and_then(|()| self.move_out()))
    }

    fn move_out(&self) -> io::Result<()> {
        remove(&self.path(DOWNLOADS))?;
        move_into(&self.path(COMPLETE), &self.dir)?;
        fs::remove_dir(self.dir.join(RESTORING))?;
        self.lock.sync_all()
    }
}

fn remove(folder: &Path) -> io::Result<()> {
    if folder.exists() { fs::remove_dir_all(folder) } else { Ok(()) }
}

fn sync(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

fn move_into(from: &Path, to: &Path) -> io::Result<()> {
    for file in fs::read_dir(from)?.collect::<io::Result<Vec<_>>>()? {
        let target = to.join(file.file_name());
        if target.is_dir() { move_into(&file.path(), &target) } else { fs::rename(file.path(), target) }?;
    }
    sync(to)?;
    fs::remove_dir(from)
}

/// The bytes in a folder and its subfolders.
pub(super) fn size(path: &Path) -> io::Result<u64> {
    if path.is_dir() {
        fs::read_dir(path)?.map(|file| size(&file?.path())).sum()
    } else {
        Ok(path.metadata()?.len())
    }
}

/// Copies a folder durably, and passes the size of each file to `copied`.
pub(super) fn copy(from: &Path, to: &Path, copied: &mut dyn FnMut(u64)) -> io::Result<()> {
    if from.is_dir() {
        fs::create_dir(to)?;
        for file in fs::read_dir(from)? {
            let name = file?.file_name();
            copy(&from.join(&name), &to.join(name), copied)?;
        }
    } else {
        copied(fs::copy(from, to)?);
    }
    sync(to)
}
