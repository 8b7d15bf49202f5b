//! Frees the room of erased texts within `log.db`, for a disk that has no room for a copy.
//!
//! The rows are [repacked](repack) first, which leaves free pages that hold only zeros. Then those become holes in the file, which read
//! the same. Each step is complete in itself, so a crash only leaves the rest to do.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;

use papo_protocol::log::Index;

use crate::disk_error::DiskError;
use crate::log::repack;
use crate::log::writable::Connections;
use crate::sqlite::PAGE_BYTES;

/// The most that one step repacks, and how much of the file it looks at. Writes wait for a step.
const REPACK_BYTES: u64 = 1 << 20;
const PUNCH_BYTES: u64 = 4 << 20;

/// How far a compaction has got.
#[derive(Clone, Copy, Debug)]
pub(super) enum Compaction {
    Repacking { after: Index },
    Punching { offset: u64 },
}

/// The outcome of a step.
#[derive(Debug)]
pub(super) enum Progress {
    /// It goes on. So many bytes of erased texts are gone.
    Freed(u64),
    /// The WAL cannot be emptied, because of a long read.
    Blocked,
    Done,
}

impl Compaction {
    /// Takes a step in a log that ends at `last`. After a full disk, the same step can be tried again.
    pub(super) fn step(&mut self, log: &mut Connections, last: Index) -> Result<Progress, DiskError> {
        // So the WAL holds one step at most. And while it is empty, no checkpoint can write to a page that is about to become a hole.
        if !log.checkpoints.empty_now(&log.connection)? {
            return Ok(Progress::Blocked);
        }
        match self {
            Self::Repacking { after } if *after >= last => *self = Self::Punching { offset: 0 },
            Self::Repacking { after } => {
                let max_bytes = REPACK_BYTES.min(log.checkpoints.usual_bytes() / 2);
                let repacked = repack::step(&mut log.connection, *after, max_bytes)?;
                *after = repacked.last;
                return Ok(Progress::Freed(repacked.freed));
            }
            Self::Punching { offset } => {
                let file = log.checkpoints.database();
                let length = PUNCH_BYTES.min(file.metadata()?.len().saturating_sub(*offset));
                if length == 0 {
                    return Ok(Progress::Done);
                }
                if let Err(error) = punch_zeros(file, *offset, length) {
                    tracing::warn!(%error, "cannot give free pages back to the disk: only the log can use them");
                    return Ok(Progress::Done);
                }
                *offset += length;
            }
        }
        Ok(Progress::Freed(0))
    }
}

/// Turns the pages in a part of the file that hold only zeros into holes.
fn punch_zeros(file: &File, mut offset: u64, length: u64) -> io::Result<()> {
    let mut bytes = vec![0; length as usize];
    file.read_exact_at(&mut bytes, offset)?;
    let zeros = [0; PAGE_BYTES as usize];
    let are_zeros: Vec<bool> = bytes.chunks_exact(zeros.len()).map(|page| page == zeros).collect();
    for run in are_zeros.chunk_by(PartialEq::eq) {
        let length = run.len() as u64 * PAGE_BYTES;
        if run[0] {
            punch_hole(file, offset, length)?;
        }
        offset += length;
    }
    Ok(())
}

#[cfg(target_os = "linux")]
fn punch_hole(file: &File, offset: u64, length: u64) -> io::Result<()> {
    use rustix::fs::{FallocateFlags, fallocate};

    Ok(fallocate(file, FallocateFlags::PUNCH_HOLE | FallocateFlags::KEEP_SIZE, offset, length)?)
}

#[cfg(not(target_os = "linux"))]
fn punch_hole(_: &File, _: u64, _: u64) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}
