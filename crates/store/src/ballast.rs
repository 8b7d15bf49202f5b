//! The ballast: a file without content, whose room is given up once something else has filled the disk.
//!
//! It goes in slices, each just before it is needed, because whatever has filled the disk would take the rest.

use std::fs::File;
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use rustix::fs::{FallocateFlags, fallocate};

use crate::room::DiskSpace;

/// The name of the file.
pub const BALLAST: &str = "ballast";

/// Its size on the smallest disks, and on those with more than [`ROOMY`] free bytes.
pub(crate) const LEAST: u64 = 1 << 20;
const ROOMY: u64 = 2 << 30;
/// More than a start writes, which is mainly SQLite's two indices of the WALs.
const SLICE: u64 = 128 << 10;
/// What only a start may take, so that people can always read again.
const FOR_STARTS: u64 = 2 * SLICE;

/// The ballast of a data directory. Clones share whether it may be spent.
#[derive(Clone, Debug)]
pub struct Ballast {
    dir: PathBuf,
    is_needed: Arc<AtomicBool>,
}

impl Ballast {
    pub(crate) fn of(dir: &Path) -> Self {
        Self { dir: dir.to_owned(), is_needed: Arc::default() }
    }

    /// Says whether the chat depends on this disk. While the other servidores have room, only work that frees room gets the ballast.
    pub fn set_needed(&self, is_needed: bool) {
        self.is_needed.store(is_needed, Relaxed);
    }

    pub(crate) fn is_needed(&self) -> bool {
        self.is_needed.load(Relaxed)
    }

    /// Creates its file, unless that exists. Only a start does that, because later the folder may be gone or another one.
    ///
    /// # Errors
    /// If the disk refuses.
    pub fn create(&self) -> io::Result<()> {
        File::options().append(true).create(true).open(self.path()).map(drop)
    }

    /// Grows it, as far as the disk has room beside its reserve.
    ///
    /// # Errors
    /// If the file is missing, or the file system cannot set room aside.
    pub fn refill(&self) -> io::Result<()> {
        let (disk, bytes) = (DiskSpace::at(&self.dir)?, self.bytes());
        let wanted = if disk.free > ROOMY { LEAST } else { disk.ballast() };
        let more = wanted.saturating_sub(bytes).min(disk.free.saturating_sub(disk.reserve()));
        if more == 0 {
            return Ok(());
        }
        let file = File::options().write(true).open(self.path())?;
        Ok(fallocate(file, FallocateFlags::empty(), 0, bytes + more)?)
    }

    /// The room that it holds. A copy of the file may be sparse.
    pub(crate) fn bytes(&self) -> u64 {
        self.path().metadata().map_or(0, |file| file.len().min(file.blocks() * 512))
    }

    /// Frees some room. Returns whether it has.
    pub(crate) fn give_way(&self) -> bool {
        self.shrink(FOR_STARTS)
    }

    /// Frees what opening the store takes, if the disk is full. Servidores that share the disk may start at the same time.
    pub(crate) fn make_room_to_start(&self) {
        if DiskSpace::at(&self.dir).is_ok_and(|disk| disk.free < LEAST) {
            self.shrink(0);
        }
    }

    fn shrink(&self, floor: u64) -> bool {
        let bytes = self.bytes();
        let left = bytes.saturating_sub(SLICE.max(bytes / 16)).max(floor);
        let shrink = || File::options().write(true).open(self.path())?.set_len(left);
        let has_shrunk = left < bytes && shrink().is_ok();
        if has_shrunk {
            tracing::warn!(left, "the disk is full: giving up a part of the ballast");
        }
        has_shrunk
    }

    fn path(&self) -> PathBuf {
        self.dir.join(BALLAST)
    }
}
