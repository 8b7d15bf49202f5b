//! Overwrites the old frames of a WAL, which may hold erased texts, a few at a time.
//!
//! Truncating the WAL would be simpler. But it holds up the writer for tens of milliseconds, all later commits have to extend the file,
//! and a disk that discards the freed blocks can stall for far longer.
//!
//! Each time SQLite begins the WAL anew, it gives it other salts, and ignores all frames that lack them. Only such frames are touched.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;

use crate::checkpoint::wal_bytes;
use crate::directory::beside;
use crate::room::FRAME_BYTES;

/// How many frames one step overwrites. A commit may have to wait for them.
const STEP: u32 = 64;
/// Where the salts stand in the header of the WAL, and in that of a frame.
const SALTS_IN_WAL: u64 = 16;
const SALTS_IN_FRAME: usize = 8;

type Salts = [u8; 8];

/// A pass over the WAL from its end. Only the writer's thread may make it, between two commits.
#[derive(Debug)]
pub(crate) struct Wipe {
    wal: File,
    /// The salts of the frames that were in use when it was opened.
    old_salts: Salts,
    /// The number of frames that are still to be looked at.
    left: u32,
}

impl Wipe {
    /// Opening this file is safe: SQLite's locks, which closing a descriptor releases, are on the database and its index only.
    pub(crate) fn open(database: &Path) -> io::Result<Self> {
        let wal = File::options().read(true).write(true).open(beside(database, "-wal"))?;
        let left = wal.metadata()?.len().saturating_sub(wal_bytes(0)).div_ceil(FRAME_BYTES) as u32;
        Ok(Self { old_salts: salts_of(&wal)?, left, wal })
    }

    /// The length that the WAL had.
    pub(crate) const fn frames(&self) -> u32 {
        self.left
    }

    /// Whether SQLite has begun the WAL anew. That must be durable before the first step, or a crash would replay a part of the old one.
    pub(crate) fn is_restarted(&self) -> io::Result<bool> {
        Ok(salts_of(&self.wal)? != self.old_salts)
    }

    /// Durably overwrites the next frames that hold anything. Returns whether any are left.
    pub(crate) fn step(&mut self) -> io::Result<bool> {
        let salts = salts_of(&self.wal)?;
        let length = self.wal.metadata()?.len();
        while self.left > 0 {
            let first = self.left.saturating_sub(STEP);
            let start = wal_bytes(first);
            let mut bytes = vec![0; wal_bytes(self.left).min(length).saturating_sub(start) as usize];
            self.wal.read_exact_at(&mut bytes, start)?;
            let is_in_use =
                |frame: &[u8]| frame.get(SALTS_IN_FRAME..).is_some_and(|it| it.starts_with(&salts));
            let in_use = bytes.chunks(FRAME_BYTES as usize).rposition(is_in_use).map_or(0, |last| last + 1);
            self.left = if in_use > 0 { 0 } else { first };
            let old = bytes.get(in_use * FRAME_BYTES as usize..).unwrap_or_default();
            let zeros = vec![0; old.len()];
            if old != zeros {
                self.wal.write_all_at(&zeros, wal_bytes(first + in_use as u32))?;
                self.wal.sync_data()?;
                break;
            }
        }
        Ok(self.left > 0)
    }
}

/// Zeros for an empty WAL.
fn salts_of(wal: &File) -> io::Result<Salts> {
    let mut salts = Salts::default();
    match wal.read_exact_at(&mut salts, SALTS_IN_WAL) {
        Err(error) if error.kind() != io::ErrorKind::UnexpectedEof => Err(error),
        _ => Ok(salts),
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::time::Duration;

    use super::*;
    use crate::sqlite::{self, Durability};

    #[test]
    fn commits_between_the_steps_survive_a_crash_and_old_frames_do_not() {
        let folder = tempfile::tempdir().unwrap();
        let (path, crashed) = (folder.path().join("log.db"), folder.path().join("crashed.db"));
        sqlite::create(&path).unwrap().execute("CREATE TABLE texts (text)", []).unwrap();
        let connection = sqlite::open_writable(&path, Durability::Synced).unwrap();
        let say = |text: &str| connection.execute("INSERT INTO texts VALUES (?1)", [text]).unwrap();
        say(&"secret ".repeat(300_000));
        connection.execute("DELETE FROM texts", []).unwrap();

        let mut wipe = Wipe::open(&path).unwrap();
        assert!(!wipe.is_restarted().unwrap());
        assert!(
            sqlite::try_restart_wal(&connection, Duration::ZERO).unwrap() && wipe.is_restarted().unwrap()
        );
        let mut said = 0;
        while wipe.step().unwrap() {
            said += say(&"kept ".repeat(20_000));
        }
        assert!(said > 3);

        for ending in ["", "-wal"] {
            let bytes = fs::read(beside(&path, ending)).unwrap();
            assert_eq!(memchr::memmem::find(&bytes, b"secret"), None, "{ending}");
            fs::write(beside(&crashed, ending), bytes).unwrap();
        }
        let recovered = sqlite::open_writable(&crashed, Durability::Synced).unwrap();
        let whole = "SELECT count(*) FROM texts WHERE length(text) = 100000";
        assert_eq!(recovered.query_row(whole, [], |row| row.get::<_, usize>(0)).unwrap(), said);
    }
}
