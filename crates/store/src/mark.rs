//! The mark: a note, outside of the log, of how far the log is durable.
//!
//! SQLite ends the recovery of a WAL at the first frame with a wrong checksum, because a write torn by a power cut looks like that. A bit
//! that flipped in the WAL looks the same, and so does a WAL that was deleted: acknowledged entries would disappear silently. So after each
//! commit, the number of the last durable batch is written to a small file of its own. A log that ends before that batch is damaged.
//!
//! The mark needs no sync. It is written after the commit that it describes, so a power cut can only leave an older mark, which merely
//! proves less. It is smaller than a sector, so it is never torn: a mark with a wrong checksum is damaged.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::FileExt;
use std::path::Path;

use crate::directory::beside;
use crate::disk_error::DiskError;

const LENGTH: usize = 12;
/// Is added to the batch while the log [owes](papo_protocol::log::DamageRecord::owed) its end. After a rollback, release 0.5.0 would
/// otherwise vote as if it had never acknowledged that end. So it refuses the log.
const OWING: u64 = 1 << 63;

/// The file, open for writing.
#[derive(Debug)]
pub(crate) struct Mark {
    file: File,
}

impl Mark {
    /// Opens the file, or creates it with `batch` if there is none. An existing file is not changed: the end of the log was read, but is
    /// not known to be durable yet.
    pub(crate) fn open(path: &Path, batch: u64, is_owing: bool) -> io::Result<Self> {
        if !path.try_exists()? {
            create(path, number(batch, is_owing))?;
        }
        Ok(Self { file: OpenOptions::new().write(true).open(path)? })
    }

    /// Returns the last durable batch according to the file; `None` if there is no file.
    pub(crate) fn read(path: &Path) -> Result<Option<u64>, DiskError> {
        match fs::read(path) {
            Ok(bytes) => match decode(&bytes) {
                Some(batch) => Ok(Some(batch & !OWING)),
                None => {
                    Err(DiskError::damaged("it is invalid: it cannot show whether the log has lost its end"))
                }
            },
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Records that `batch` is durable.
    pub(crate) fn note(&self, batch: u64, is_owing: bool) -> io::Result<()> {
        self.file.write_all_at(&encode(number(batch, is_owing)), 0)
    }
}

const fn number(batch: u64, is_owing: bool) -> u64 {
    if is_owing { batch | OWING } else { batch }
}

/// Creates the whole file at once, and durably, so that a crash never leaves half of it.
fn create(path: &Path, batch: u64) -> io::Result<()> {
    let unfinished = beside(path, ".new");
    let mut file = File::create(&unfinished)?;
    file.write_all(&encode(batch))?;
    file.sync_all()?;
    fs::rename(&unfinished, path)?;
    match path.parent() {
        Some(dir) => File::open(dir)?.sync_all(),
        None => Ok(()),
    }
}

fn encode(batch: u64) -> [u8; LENGTH] {
    let mut bytes = [0; LENGTH];
    let (number, checksum) = bytes.split_at_mut(8);
    number.copy_from_slice(&batch.to_le_bytes());
    checksum.copy_from_slice(&crc32fast::hash(number).to_le_bytes());
    bytes
}

fn decode(bytes: &[u8]) -> Option<u64> {
    let number: [u8; 8] = bytes.get(..8)?.try_into().ok()?;
    let batch = u64::from_le_bytes(number);
    (encode(batch) == bytes).then_some(batch)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_corrupted_mark_is_ignored() {
        let note = encode(77);
        assert_eq!(decode(&note), Some(77));
        for bit in 0..LENGTH * 8 {
            let mut flipped = note;
            flipped[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(decode(&flipped), None, "bit {bit}");
        }
        assert_eq!(decode(&note[..LENGTH - 1]), None);
        assert_eq!(decode(&[]), None);
    }
}
