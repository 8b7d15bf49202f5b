//! The service `file_health` on a servidor's port 5570, through which `papo files` checks files and the log, and gives up what is lost.

use serde::{Deserialize, Serialize};

use crate::clock::{Lamport, WallTime};
use crate::log::Index;
use crate::wire::limits::Limits;
use crate::wire::message::{self, BadMessage, Opened};
use crate::wire::reply::{FileHealth, LogHealth};
use crate::{FileId, LostFile};

const SERVICE: &str = "file_health";

/// The most files in a request or a report.
pub const PAGE: usize = 50;

/// Asks for a report, after starting what its keys say.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct FilesRequest {
    /// Starts a check of the disk.
    pub check: bool,
    /// Makes that check include the bucket.
    pub check_bucket: bool,
    /// Says that the bucket's address is right, although it has changed.
    pub trust_bucket: bool,
    /// Deletes those of these files that are lost. Repeat it until none [remains](FilesReport::remaining).
    pub delete: Vec<FileId>,
    /// Lists the lost files from this id on.
    pub list_from: Option<FileId>,
    /// Starts a check of the log.
    pub check_log: bool,
    /// Gives up the lost texts of these entries, which are then no longer named or looked for.
    pub forget: Vec<Index>,
}

/// What a servidor knows of its files.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FilesReport {
    /// How many files the chat has.
    pub files: u64,
    /// Those of which it has no good copy.
    pub health: FileHealth,
    /// The last check on demand since it started.
    pub check: Option<CheckProgress>,
    /// A [`PAGE`] of the lost files.
    pub lost: Vec<LostFile>,
    /// Those of the files to delete that still exist.
    pub remaining: Vec<FileId>,
    /// Whether the bucket has another address than before, at which no earlier object was found yet.
    pub bucket_is_in_doubt: bool,
    /// The damage to its log; `None` from a release that does not check it.
    #[serde(default)]
    pub log: Option<LogHealth>,
    /// The last check of the log on demand since it started.
    #[serde(default)]
    pub log_check: Option<LogCheckProgress>,
}

impl FilesRequest {
    /// Encodes the request.
    pub fn encode(&self) -> Vec<u8> {
        message::write(SERVICE, self, WallTime::UNIX_EPOCH, Lamport::default())
    }

    /// Returns `None` for anything but this request.
    pub fn decode(payload: &[u8]) -> Option<Self> {
        Opened::open(payload, &Limits::REQUEST).ok().filter(|opened| opened.service == SERVICE)?.read().ok()
    }
}

impl FilesReport {
    /// Encodes the reply.
    pub fn encode(&self, time: WallTime, clock: Lamport) -> Vec<u8> {
        message::write(SERVICE, self, time, clock)
    }

    /// Decodes the reply.
    ///
    /// # Errors
    /// If it is anything else, such as the refusal of a release that lacks this service.
    pub fn decode(payload: &[u8]) -> Result<Self, BadMessage> {
        Ok(Opened::open(payload, &Limits::REPLY)?.read()?)
    }
}

/// How far a check on demand has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CheckProgress {
    /// How many chunks it has to go through.
    pub chunks: u64,
    /// How many of them it is done with.
    pub done: u64,
    /// How many of those it could not judge, as when the bucket is down.
    pub unchecked: u64,
    /// How many files have had a chunk repaired since it began.
    pub mended_files: u64,
    /// Whether it has ended.
    pub is_finished: bool,
}

/// How far a check of the log on demand has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LogCheckProgress {
    /// The last entry of the log when the check began.
    pub entries: u64,
    /// How many of them it has read.
    pub done: u64,
    /// How many entries were repaired since it began.
    pub mended: u64,
    /// Whether it has read all of them, and has tried to repair each damaged one.
    pub is_finished: bool,
}
