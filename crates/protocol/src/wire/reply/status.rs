pub use crate::Role;
use serde::{Deserialize, Serialize};

use super::StatusDetails;

/// The status of a servidor and its cluster, as the servidor sees them.
///
/// On the wire this is a map with named keys. Unknown keys are ignored, and missing ones read as zero or empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Status {
    /// Name of the servidor.
    pub name: String,
    /// Its rank in the Bully election.
    pub rank: u64,
    /// Identity of its disk, in hexadecimal.
    pub disk: String,
    /// Identity of the cluster, in hexadecimal; empty before its founding.
    pub cluster: String,
    /// Its role in the cluster.
    pub role: Role,
    /// The current epoch.
    pub epoch: u64,
    /// Name of the coordinator; empty if it knows none.
    pub coordinator: String,
    /// When that coordinator took over, as ISO 8601; empty if it knows none.
    pub coordinator_since: String,
    /// The members of the cluster, according to its log.
    pub members: Vec<MemberStatus>,
    /// Names of the desired members.
    pub desired: Vec<String>,
    /// The other servidores that it is in contact with.
    pub peers: Vec<PeerStatus>,
    /// Index of the last entry of its log.
    pub last: u64,
    /// Index up to which it knows the log to be committed.
    pub commit: u64,
    /// Index up to which it has applied the log.
    pub applied: u64,
    /// Digest of the state at `applied`, in hexadecimal: equal on all servidores at the same index.
    pub digest: String,
    /// The correction that it adds to its host's clock, in nanoseconds.
    pub clock_offset_ns: i64,
    /// Upper bound for the error of the corrected clock, in nanoseconds.
    pub clock_bound_ns: u64,
    /// Bytes of its database.
    pub disk_bytes: u64,
    /// Bytes that are free on its disk.
    pub disk_free_bytes: u64,
    /// Milliseconds since its process started.
    pub uptime_ms: u64,
    /// The release that it runs.
    pub version: String,
    /// The cluster version in force; 0 before the founding.
    #[serde(skip_serializing_if = "crate::wire::message::is_default")]
    pub cluster_version: u32,
    /// The newest cluster version that its build supports; 0 if it does not say.
    #[serde(skip_serializing_if = "crate::wire::message::is_default")]
    pub supported_version: u32,
    /// The same as `version`, under a name that is not mistaken for the two above; empty if it does not say.
    #[serde(skip_serializing_if = "crate::wire::message::is_default")]
    pub release: String,
    /// While it is far behind, the index that it must reach.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub catch_up_to: Option<u64>,
    /// Meanwhile, how many entries it applies in a second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub catch_up_rate: Option<u64>,
    /// Meanwhile, how many seconds that will still take, unless it stands still.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub catch_up_seconds: Option<u64>,
    /// The addresses that have just refused its keys. Only for operators and services.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub keys_refused_by: Vec<String>,
    /// The hosts whose keys it has just refused. Only for operators and services.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub refuses_keys_of: Vec<String>,
    /// Whether the chat is a restored copy that was not promoted.
    #[serde(skip_serializing_if = "crate::wire::message::is_default")]
    pub rehearsal: bool,
    /// The last restore from an archive.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restored: Option<RestoredStatus>,
    /// What an archiver has last told this servidor. Only for operators and services.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub archive: Option<ArchiveStatus>,
    /// Only for operators and services.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub details: Option<StatusDetails>,
}

/// The last entry that a chat has from an archive.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RestoredStatus {
    /// Its index.
    pub index: u64,
    /// The digest at that index, in hexadecimal.
    pub digest: String,
    /// Its time, as ISO 8601.
    pub until: String,
}

/// How the archive is doing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ArchiveStatus {
    /// Its last entry.
    pub index: u64,
    /// How long ago it was last known to have everything.
    pub behind_ms: u64,
    /// When it was last verified, as ISO 8601; empty if not since its archiver started.
    pub verified: String,
    /// What is wrong; empty if nothing is.
    pub problem: String,
    /// How long ago its archiver was last heard.
    pub silent_ms: u64,
}

/// A member of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MemberStatus {
    /// Name of the servidor.
    pub name: String,
    /// Its rank in the Bully election.
    pub rank: u64,
    /// Identity of its disk, in hexadecimal.
    pub disk: String,
}

/// Another servidor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PeerStatus {
    /// Its name.
    pub name: String,
    /// Whether it was heard from recently.
    pub alive: bool,
    /// The last index of its log, as far as is known.
    pub index: u64,
    /// Its address, as `host:port`.
    pub address: String,
}
