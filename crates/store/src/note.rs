//! The note: a second copy, outside of the log, of what a servidor has promised the others.
//!
//! A log that has lost its end or its vote cannot tell what it has acknowledged or voted for. The note can, so that the servidor
//! [keeps its identity](crate::log::salvage), and even a majority of such disks recovers.
//!
//! Like the [mark](crate::mark), it is written after each commit and before that is reported, and is not synced. So it is complete only
//! if the machine has not restarted since, or if the servidor has synced it when it stopped. Otherwise it shows only how far the log
//! went at least.

use std::fs::{self, File, OpenOptions};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use papo_protocol::log::{ClusterId, DiskWrite, Epoch, Payload, Position};
use papo_protocol::voters::{DiskId, ServerName};
use serde::{Deserialize, Serialize};

/// Less than a sector, so it is never torn.
const LENGTH: usize = 256;

/// The state of the log after one batch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Note {
    pub(crate) batch: u64,
    pub(crate) disk: DiskId,
    pub(crate) vote: (Epoch, ServerName),
    pub(crate) last: Position,
    /// See [`DamageRecord::owed`](papo_protocol::log::DamageRecord::owed).
    pub(crate) owed: Position,
    pub(crate) cluster: Option<ClusterId>,
    pub(crate) written: Written,
}

/// Under which conditions a note was written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Written {
    /// While a servidor ran, in this run of the machine, if the system tells runs apart.
    Running(Option<String>),
    /// When the servidor had stopped writing.
    AtTheEnd,
}

impl Written {
    pub(crate) fn now() -> Self {
        Self::Running(fs::read_to_string("/proc/sys/kernel/random/boot_id").ok())
    }
}

impl Note {
    /// Returns `None` if the file is missing or damaged.
    pub(crate) fn read(path: &Path) -> Option<Self> {
        Self::decode(&fs::read(path).ok()?)
    }

    /// Whether no later note can have been lost.
    pub(crate) fn is_latest(&self) -> bool {
        match &self.written {
            Written::AtTheEnd => true,
            Written::Running(boot) => boot.is_some() && self.written == Written::now(),
        }
    }

    /// Whether a log has lost something, if it ends with this batch and position, has a vote in this epoch, and owes this end.
    pub(crate) fn shows_more_than(&self, batch: u64, last: Position, epoch: Epoch, owed: Position) -> bool {
        self.batch > batch
            || self.batch == batch && (self.last, self.vote.0, self.owed) != (last, epoch, owed)
    }

    /// Follows a write that is committed. The end of the log is left to the caller.
    pub(crate) fn follow(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::Append { after: 0, entries, .. } => {
                self.cluster = entries.first().and_then(|first| cluster_of(&first.payload));
            }
            DiskWrite::Vote(vote) => self.vote = (vote.epoch, vote.candidate.clone()),
            DiskWrite::ReplaceDiskId(disk) => self.disk = *disk,
            DiskWrite::NoteDamage(damage) => self.owed = damage.owed,
            DiskWrite::Append { .. } | DiskWrite::Erase(_) | DiskWrite::Repair(_) => {}
        }
    }

    fn encode(&self) -> io::Result<[u8; LENGTH]> {
        let mut bytes = [0; LENGTH];
        let (checksum, content) = bytes.split_at_mut(4);
        rmp_serde::encode::write(&mut &mut *content, self).map_err(io::Error::other)?;
        checksum.copy_from_slice(&crc32fast::hash(content).to_le_bytes());
        Ok(bytes)
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (checksum, content) = bytes.split_first_chunk()?;
        (crc32fast::hash(content).to_le_bytes() == *checksum).then(|| rmp_serde::from_slice(content).ok())?
    }
}

/// The cluster that an entry with this payload founds.
pub(crate) const fn cluster_of(payload: &Payload) -> Option<ClusterId> {
    if let Payload::Bootstrap(bootstrap) = payload { Some(bootstrap.cluster) } else { None }
}

/// The file, open for writing. If it cannot be kept current, it is deleted, because it would still be trusted.
#[derive(Debug)]
pub(crate) struct NoteFile {
    file: Option<File>,
    path: PathBuf,
}

impl NoteFile {
    /// Durably replaces the note of the process before, which may say that it is the latest.
    pub(crate) fn create(path: PathBuf, note: &Note) -> io::Result<Self> {
        let opened = OpenOptions::new().write(true).create(true).truncate(false).open(&path);
        let mut created = Self { file: None, path };
        match opened {
            Ok(file) => created.file = Some(file),
            Err(error) => created.give_up(&error)?,
        }
        created.write_durably(note)?;
        Ok(created)
    }

    pub(crate) fn write(&mut self, note: &Note) -> io::Result<()> {
        self.attempt(|file| file.write_all_at(&note.encode()?, 0))
    }

    pub(crate) fn write_durably(&mut self, note: &Note) -> io::Result<()> {
        self.write(note)?;
        self.attempt(|file| file.set_len(LENGTH as u64).and_then(|()| file.sync_data()))
    }

    fn attempt(&mut self, work: impl FnOnce(&File) -> io::Result<()>) -> io::Result<()> {
        match self.file.as_ref().map(work) {
            Some(Err(error)) => self.give_up(&error),
            Some(Ok(())) | None => Ok(()),
        }
    }

    fn give_up(&mut self, error: &io::Error) -> io::Result<()> {
        let path = self.path.display();
        tracing::warn!(%error, %path, "cannot be written: a cut end of the log would cost this disk its vote");
        self.file = None;
        match fs::remove_file(&self.path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_note_fits_and_no_flipped_bit_is_overlooked() {
        let far = Position { epoch: u64::MAX, index: u64::MAX };
        let note = Note {
            batch: u64::MAX,
            disk: DiskId(u64::MAX),
            vote: (u64::MAX, "x".repeat(63)),
            last: far,
            owed: far,
            cluster: Some(ClusterId(u64::MAX)),
            written: Written::Running(Some("b".repeat(37))),
        };
        let bytes = note.encode().unwrap();
        assert!(!note.is_latest(), "the machine has restarted");
        assert_eq!(Note::decode(&bytes), Some(note));
        for bit in 0..LENGTH * 8 {
            let mut flipped = bytes;
            flipped[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(Note::decode(&flipped), None, "bit {bit}");
        }
        assert_eq!(Note::decode(&[0; LENGTH]), None);
    }
}
