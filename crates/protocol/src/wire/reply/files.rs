//! What a servidor tells of its files in a status.

use serde::{Deserialize, Serialize};

use crate::FileId;

/// The files of which a servidor has no good copy. Each counts once, by its worst chunk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct FileHealth {
    /// Those that it is repairing.
    pub mending: u64,
    /// Those that it has failed to repair so far. A servidor that does not answer may have them.
    pub unmended: u64,
    /// Those that it has lost so often that it no longer repairs them. Another servidor has them.
    pub given_up: u64,
    /// Those that nobody has.
    pub lost: u64,
    /// The first [`FileHealth::NAMED`] of the lost files.
    pub lost_files: Vec<FileId>,
    /// How many chunks of deleted files its disk refuses to remove.
    pub unerased: u64,
}

impl FileHealth {
    /// How many lost files a status names.
    pub const NAMED: usize = 20;
}
