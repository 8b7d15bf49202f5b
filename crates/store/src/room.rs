//! How the end of a disk is divided. All sizes follow that of the disk, which several servidores may share.

use std::io;
use std::path::Path;

use rustix::fs::statvfs;

/// A page of SQLite, with its header in the WAL.
pub(crate) const FRAME_BYTES: u64 = 24 + 4096;

/// The size of a disk, and what is left of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskSpace {
    /// Bytes that the whole disk has.
    pub size: u64,
    /// Bytes that this user can still write.
    pub free: u64,
}

impl DiskSpace {
    pub(crate) fn at(path: &Path) -> io::Result<Self> {
        let disk = statvfs(path)?;
        Ok(Self { size: disk.f_blocks * disk.f_frsize, free: disk.f_bavail * disk.f_frsize })
    }

    /// The last free bytes, which are kept for logging in and deleting, and for what the caches add to confirmed writes.
    pub fn reserve(self) -> u64 {
        let of_small_disk = (self.size / 5).min(32 << 20);
        (self.size / 16).clamp(of_small_disk, 256 << 20)
    }

    /// Whether the reserve is near.
    pub(crate) fn is_tight(self) -> bool {
        self.free < 2 * self.reserve()
    }

    /// Whether a cache may take `bytes` more. Half of the reserve is left to the log.
    pub(crate) fn fits_cache(self, bytes: u64) -> bool {
        self.free >= bytes + self.reserve() / 2
    }

    /// The length of a WAL at which it is worth a checkpoint: 16 MiB from a disk of 2 GiB on.
    pub(crate) fn wal_frames(self) -> u32 {
        (self.size / 128 / FRAME_BYTES).clamp(64, 4096) as u32
    }

    /// How many erasures fit into such a WAL, with a few pages each.
    pub(crate) fn erasures_at_once(self) -> usize {
        self.wal_frames() as usize / 4
    }

    /// The full size of the [ballast](crate::Ballast). It holds several WALs.
    pub fn ballast(self) -> u64 {
        (self.size / 32).clamp(crate::ballast::LEAST, 64 << 20)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_servidores_leave_most_of_a_shared_disk_to_the_chat() {
        for size in [40 << 20, 256 << 20, 2 << 30, 1 << 40] {
            let disk = DiskSpace { size, free: size };
            let wal = u64::from(disk.wal_frames()) * FRAME_BYTES;
            assert!(3 * (disk.ballast() + 2 * wal) + disk.reserve() < size / 20 * 7, "{disk:?}");
            assert!(6 * wal < disk.reserve() && 3 * wal < disk.ballast(), "{disk:?}");
        }
    }
}
