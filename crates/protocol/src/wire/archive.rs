//! The service `log` on a servidor's port 5570, through which `papo archive` reads the committed log.

use crate::HistoryDigest;
pub use crate::PLACE_BYTES;
use crate::clock::{Lamport, WallTime};
pub use crate::codec::{decode_entry, encode_entry};
use serde::{Deserialize, Serialize};

use crate::log::{Blob, ClusterId, Index};
use crate::wire::limits::Limits;
use crate::wire::message::{self, BadMessage, Opened};
use crate::wire::reply::ArchiveStatus;

const SERVICE: &str = "log";

/// Asks for applied entries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogRequest {
    /// The first one.
    pub from: Index,
    /// How the archive is doing. The servidor repeats it in its status.
    pub archive: ArchiveStatus,
    /// The name of its place, of at most [`PLACE_BYTES`].
    pub place: String,
    /// Random for each process.
    pub archiver: u64,
}

/// Some entries, and where the servidor stands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogPage {
    /// Consecutive entries, [encoded](encode_entry), without the bytes of their chunks.
    pub entries: Blob,
    /// The last entry that it has applied.
    pub applied: Index,
    /// The digest at that entry.
    pub digest: HistoryDigest,
    /// Whether it coordinates and serves, so that no other servidor has applied more.
    pub is_current: bool,
    /// The id of the chat's history, which a restore changes.
    pub history: Option<ClusterId>,
    /// Whether the chat is a rehearsal.
    pub is_rehearsal: bool,
    /// The agreed time.
    pub time: WallTime,
    /// The cluster version in force. Archivers of release 0.4.0 need it.
    pub cluster_version: u32,
    /// Whether the chat has recorded the request's place since its last restore, and has not retired it.
    pub is_known_place: bool,
    /// The time by which ages may be judged for erasing. After a step of the clock it stays behind until the chat's wait has
    /// ended. Releases up to 0.4.0 tell none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settled: Option<WallTime>,
}

impl LogRequest {
    /// Encodes the request.
    pub fn encode(&self) -> Vec<u8> {
        message::write(SERVICE, self, WallTime::UNIX_EPOCH, Lamport::default())
    }

    /// Returns `None` for anything but this request.
    pub fn decode(payload: &[u8]) -> Option<Self> {
        Opened::open(payload, &Limits::SMALL).ok().filter(|opened| opened.service == SERVICE)?.read().ok()
    }
}

impl LogPage {
    /// Encodes the reply.
    pub fn encode(&self) -> Vec<u8> {
        message::write(SERVICE, self, self.time, Lamport::default())
    }

    /// Decodes the reply.
    ///
    /// # Errors
    /// If it is anything else, such as the refusal of a release that lacks this service.
    pub fn decode(payload: &[u8]) -> Result<Self, BadMessage> {
        Ok(Opened::open(payload, &Limits::REPLY)?.read()?)
    }
}
