//! The folder `snapshot`: a cache that lets a start skip most of the log. It may be deleted at any time.
//!
//! The file `state` is replaced as a whole. It names blocks of request ids, each of which is a file that is written once.
//! The core checks both when it reads them.

mod thread;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::PathBuf;

use papo_chat::SnapshotSource;
use papo_chat::replica::Snapshot;
use papo_protocol::log::{Entry, Index};

use crate::directory::create_subfolder;
use crate::log::LogReader;
pub(crate) use thread::SnapshotThread;
pub use thread::{SnapshotSender, Snapshots};

const STATE: &str = "state";
const UNFINISHED: &str = "new";

/// The files of the snapshot.
#[derive(Clone, Debug)]
pub struct SnapshotFolder(pub(crate) PathBuf);

impl SnapshotFolder {
    /// The stored state, unless there is none or it cannot be read.
    pub fn state(&self) -> Option<Vec<u8>> {
        fs::read(self.0.join(STATE)).ok()
    }

    /// Reads what the state refers to.
    pub fn source<'a>(&'a self, log: &'a LogReader) -> impl SnapshotSource + 'a {
        Source { folder: self, log }
    }

    /// Removes all of it, so that no damaged block is taken for a stored one.
    pub fn discard(&self) {
        match fs::remove_dir_all(&self.0) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                tracing::warn!(path = %self.0.display(), %error, "cannot remove the snapshot");
            }
            _ => {}
        }
    }

    /// Whether there is a snapshot, usable or not.
    pub fn has_state(&self) -> bool {
        self.0.join(STATE).exists()
    }

    /// The size of the stored state in bytes, or 0.
    pub fn state_bytes(&self) -> usize {
        fs::metadata(self.0.join(STATE)).map_or(0, |file| file.len() as usize)
    }

    /// Replaces the snapshot. The earlier one stays whole until then.
    fn save(&self, snapshot: &Snapshot) -> io::Result<()> {
        create_subfolder(&self.0)?;
        let names = fs::read_dir(&self.0)?.map(|file| Ok(file?.file_name().to_string_lossy().into_owned()));
        let mut unused = names.collect::<io::Result<BTreeSet<_>>>()?;
        for block in &snapshot.blocks {
            if !unused.remove(&block.name()) {
                self.write(&block.name(), block.bytes())?;
            }
        }
        self.write(STATE, &snapshot.state)?;
        File::open(&self.0)?.sync_all()?;
        unused.retain(|name| name != STATE && name != UNFINISHED);
        unused.iter().try_for_each(|name| fs::remove_file(self.0.join(name)))
    }

    fn write(&self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let unfinished = self.0.join(UNFINISHED);
        let written = File::create(&unfinished).and_then(|mut file| {
            file.write_all(bytes)?;
            file.sync_data()
        });
        match written {
            Ok(()) => fs::rename(unfinished, self.0.join(name)),
            // On a full disk, the log needs the room more.
            Err(error) => fs::remove_file(unfinished).and(Err(error)),
        }
    }
}

struct Source<'a> {
    folder: &'a SnapshotFolder,
    log: &'a LogReader,
}

/// Errors are dropped here. The replay of the whole log, which follows, finds those of the log.
impl SnapshotSource for Source<'_> {
    fn entry(&self, index: Index) -> Option<Entry> {
        self.log.entry(index).ok()?
    }

    fn block(&self, name: &str) -> Option<Vec<u8>> {
        fs::read(self.folder.0.join(name)).ok()
    }
}
