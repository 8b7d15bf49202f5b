//! Checks the disk, and measures how full it is, in a thread of its own.
//!
//! Any call to a volume that hangs may block for ever, even the one that measures how full it is. So the event loop never makes
//! one, and uses the last measurement.

use std::fs::OpenOptions;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use papo_service::{Health, Pulse, Shutdown};
use papo_store::{Ballast, DiskUsage, PROBE, StopRequest, disk_usage};

use crate::probes::STUCK_DISK;
use crate::room::Room;

/// How often the disk is measured: uploads fill it quickly.
const MEASURE: Duration = Duration::from_millis(500);
/// The same while writes are near the reserve, or wait for it to be free again.
pub(crate) const MEASURE_OFTEN: Duration = Duration::from_millis(50);
/// How often it is checked.
const CHECK: Duration = Duration::from_secs(5);

/// How full the disk was when it was last measured. Clones share it.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    usage: Arc<Mutex<Option<DiskUsage>>>,
    is_paused: Arc<AtomicBool>,
}

impl Measured {
    /// Returns the last measurement, or `None` if there never was one. Never waits for the disk.
    pub(crate) fn last(&self) -> Option<DiskUsage> {
        *self.usage.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Stops or resumes measuring and checking. While the data folder is gone, its path says nothing about the disk.
    pub(crate) fn pause(&self, is_paused: bool) {
        self.is_paused.store(is_paused, Ordering::Relaxed);
    }

    fn is_paused(&self) -> bool {
        self.is_paused.load(Ordering::Relaxed)
    }

    fn measure(&self, data: &Path) {
        if self.is_paused() {
            return;
        }
        match disk_usage(data) {
            // Locked only after measuring, so that readers never wait for the disk.
            Ok(usage) => *self.usage.lock().unwrap_or_else(PoisonError::into_inner) = Some(usage),
            Err(error) => tracing::warn!(%error, "cannot measure how full the disk is"),
        }
    }
}

/// Measures the disk once, and starts a thread that measures it, refills its ballast and writes to it regularly. So a stuck
/// disk is noticed even while the chat is idle. The thread ends with the process.
///
/// # Errors
/// If the thread cannot be started.
pub(crate) fn watch_disk(
    data: &Path,
    ballast: Ballast,
    health: &Health,
    shutdown: Shutdown,
) -> io::Result<Measured> {
    // The thread reports it if this fails.
    let _ = ballast.create().and_then(|()| ballast.refill());
    let measured = Measured::default();
    measured.measure(data);
    let pulse = health.watch("disk", STUCK_DISK);
    let (data, shown) = (data.to_owned(), measured.clone());
    let watch = move || watch(&data, &shown, &ballast, &pulse, &shutdown);
    thread::Builder::new().name("disk-watch".to_owned()).spawn(watch)?;
    Ok(measured)
}

fn watch(data: &Path, measured: &Measured, ballast: &Ballast, pulse: &Pulse, shutdown: &Shutdown) {
    let file = data.join(PROBE);
    let (mut failing, mut has_warned_of_ballast) = (false, false);
    loop {
        let written = if measured.is_paused() { Ok(()) } else { write(&file) };
        match written {
            Ok(()) => {
                failing = false;
                pulse.beat();
            }
            // A full disk responds.
            Err(error) if error.kind() == io::ErrorKind::StorageFull => pulse.beat(),
            Err(error) => {
                if !std::mem::replace(&mut failing, true) {
                    tracing::error!(file = %file.display(), %error, "the disk does not accept a write");
                }
            }
        }
        let next_check = Instant::now() + CHECK;
        while Instant::now() < next_check {
            // Before the measurement, or writes would take the room that it lacks.
            if !measured.is_paused()
                && let Err(error) = ballast.refill()
                && !std::mem::replace(&mut has_warned_of_ballast, true)
            {
                tracing::warn!(%error, "cannot set room aside: if something else fills the disk, nobody can log in or delete");
            }
            measured.measure(data);
            if StopRequest::is_made(data) && !shutdown.is_requested() {
                tracing::info!("stopping, so that the data can be set aside");
                shutdown.request();
            }
            let has_plenty = measured.last().is_none_or(|usage| Room::of(usage) == Room::Plenty);
            if shutdown.wait_at_most(if has_plenty { MEASURE } else { MEASURE_OFTEN }) {
                return;
            }
        }
    }
}

fn write(file: &PathBuf) -> io::Result<()> {
    let mut file = OpenOptions::new().write(true).create(true).truncate(false).open(file)?;
    file.write_all(b".")?;
    file.sync_data()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_disk_is_checked_by_writing_to_it() {
        let dir = tempfile::tempdir().expect("a folder");
        write(&dir.path().join(PROBE)).expect("it takes writes");
        write(&dir.path().join(PROBE)).expect("again");
        assert_eq!(std::fs::read(dir.path().join(PROBE)).expect("a file"), b".");
        assert!(write(&dir.path().join("nowhere").join(PROBE)).is_err());
    }

    #[test]
    fn a_failed_measurement_keeps_the_last_one() {
        let dir = tempfile::tempdir().expect("a folder");
        let measured = Measured::default();
        assert_eq!(measured.last(), None);
        std::fs::write(dir.path().join("log.db"), [0; 4096]).expect("there is room");
        measured.measure(dir.path());
        let last = measured.last().expect("it was measured");
        assert!(last.used > 0, "{last:?}");
        measured.measure(&dir.path().join("gone"));
        assert_eq!(measured.last(), Some(last));
    }
}
