//! Stable names for containers that have none.
//!
//! Replicas of a Compose service share a volume and differ only in their container id. Each claims the first free slot
//! directory with a file lock. The kernel releases the lock when the process ends, however that happens, so a recreated
//! container gets the slot of its predecessor, with its data and name.
//!
//! This does not work on file systems without locks across hosts. Kubernetes does not need it: its pods have stable names.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use rustix::fs::{FlockOperation, flock};

/// The most slots that are tried.
const SLOTS: usize = 64;

/// A claimed slot. Dropping it releases the slot.
#[derive(Debug)]
pub(crate) struct Slot {
    /// The name of the servidor.
    pub(crate) name: String,
    /// Its data directory.
    pub(crate) data: PathBuf,
    _lock: File,
}

/// Claims the first free one of `count` slots in `dir`. Waits up to `patience` for one, since the container that is being
/// replaced may still be running.
pub(crate) fn claim(dir: &Path, prefix: &str, count: usize, patience: Duration) -> io::Result<Slot> {
    papo_service::restrict_existing(dir, |name| name.trim_end_matches(".lock").parse::<usize>().is_ok());
    let until = Instant::now() + patience;
    loop {
        match try_claim(dir, prefix, count.clamp(1, SLOTS))? {
            Some(slot) => return Ok(slot),
            None if Instant::now() >= until => {
                let message =
                    format!("all {count} slots in {} are taken by running servidores", dir.display());
                return Err(io::Error::new(io::ErrorKind::ResourceBusy, message));
            }
            None => thread::sleep(Duration::from_millis(100)),
        }
    }
}

/// Whether a servidor has ever had a slot in `dir`.
pub(crate) fn was_claimed(dir: &Path) -> bool {
    lock_path(dir, 1).exists()
}

fn lock_path(dir: &Path, number: usize) -> PathBuf {
    dir.join(format!("{number}.lock"))
}

fn try_claim(dir: &Path, prefix: &str, count: usize) -> io::Result<Option<Slot>> {
    fs::create_dir_all(dir)?;
    for number in 1..=count {
        let data = dir.join(number.to_string());
        let lock = File::create(lock_path(dir, number))?;
        match flock(&lock, FlockOperation::NonBlockingLockExclusive) {
            Ok(()) => return Ok(Some(Slot { name: format!("{prefix}-{number}"), data, _lock: lock })),
            Err(rustix::io::Errno::WOULDBLOCK) => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_claim_takes_the_first_free_slot() {
        let dir = tempfile::tempdir().unwrap();
        let claim = || claim(dir.path(), "servidor", 3, Duration::ZERO);
        let first = claim().unwrap();
        let second = claim().unwrap();
        assert_eq!((first.name.as_str(), second.name.as_str()), ("servidor-1", "servidor-2"));
        drop(first);
        assert_eq!(claim().unwrap().name, "servidor-1", "a slot that was left is taken again");
    }

    #[test]
    fn a_claim_fails_if_all_slots_are_taken() {
        let dir = tempfile::tempdir().unwrap();
        let _held = claim(dir.path(), "servidor", 1, Duration::ZERO).unwrap();
        let error = claim(dir.path(), "servidor", 1, Duration::ZERO).unwrap_err();
        assert!(error.to_string().contains("taken by running servidores"), "{error}");
    }
}
