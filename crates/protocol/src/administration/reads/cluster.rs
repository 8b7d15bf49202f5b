use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Epoch, Index};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Shows how the servidores and the archive are doing, and what needs an operator. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ClusterHealth {}

impl ClusterHealth {
    /// Its name on the wire.
    pub const WIRE_NAME: &str = "cluster";
}

/// The cluster as it was within the last seconds. Keys mean what they mean in `papo status --json`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HealthReport {
    /// All servidores, also those that do not answer.
    pub servidores: Vec<ServidorHealth>,
    /// The name of the coordinator. It is empty if no servidor that answers coordinates.
    pub coordinator: String,
    /// The last entry that a servidor knows to be committed.
    pub commit: Index,
    /// The cluster version in force.
    pub cluster_version: u32,
    /// The highest cluster version that a servidor supports. If it is higher, an upgrade is unfinished.
    pub supported_version: u32,
    /// The last elections that the running servidores remember, newest first.
    pub elections: Vec<Election>,
    /// The places to which the chat is archived. A servidor that has lost the majority leaves them out, and their problems too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub archives: Option<Vec<PlaceHealth>>,
    /// What makes `papo status --check` fail, the first cause first.
    pub needs_operator: Vec<HealthProblem>,
    /// What is worth knowing but fails nothing, such as `unprotected` or `clock_waits`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<HealthProblem>,
}

/// One servidor. If it has not answered, only its name and its rank are known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ServidorHealth {
    /// Its name.
    pub name: String,
    /// Whether it has answered.
    pub answered: bool,
    /// Its rank in the Bully election, or 0 if that is unknown.
    pub rank: u64,
    /// `coordinator`, `follower`, `learner`, `candidate` or `starting`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// The index up to which it has applied the log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub applied: Option<Index>,
    /// How many committed entries it has yet to apply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub behind: Option<u64>,
    /// While it is far behind, the index that it must reach.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub catch_up_to: Option<Index>,
    /// Meanwhile, how many seconds that will still take, unless it stands still.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub catch_up_seconds: Option<u64>,
    /// The correction that it adds to its host's clock, in nanoseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_offset_ns: Option<i64>,
    /// The most by which the corrected clock can be wrong, in nanoseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_bound_ns: Option<u64>,
    /// The bytes that the chat takes on its disk.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk_bytes: Option<u64>,
    /// The bytes that are free there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk_free_bytes: Option<u64>,
    /// The milliseconds since its process started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uptime_ms: Option<u64>,
    /// The release that it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release: Option<String>,
}

/// A servidor became the coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Election {
    /// The epoch that began with it.
    pub epoch: Epoch,
    /// The servidor that won.
    pub coordinator: String,
    /// When it won.
    pub timestamp: String,
    /// Whether the coordinator before it was lost. Otherwise that one handed over, or the chat started.
    pub failover: bool,
}

/// A place to which the chat is archived.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PlaceHealth {
    /// Its name.
    pub place: String,
    /// Whether this chat is a rehearsal, and the place is its original's.
    pub of_original: bool,
    /// What is wrong with it, such as `silent` or `behind`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flaw: Option<String>,
    /// Its last entry.
    pub index: Index,
    /// How long ago it was last known to have everything.
    pub behind_ms: u64,
    /// When it was last verified. It is empty if that has not happened since its archiver started.
    pub verified: String,
}

/// Something that needs an operator, or a note. Later releases may add kinds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HealthProblem {
    /// What is wrong, such as `missing`, `no_coordinator` or `archive`. `papo status --help` lists them all.
    pub kind: String,
    /// An English sentence with the next step.
    pub text: String,
    /// The servidor that it concerns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub servidor: Option<String>,
    /// The servidor from which that one differs, or which it does not hear.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other: Option<String>,
    /// The place of the archive that it concerns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// What is wrong with that place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flaw: Option<String>,
    /// What its archiver says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// How long ago its archiver, or the gateway, was last heard.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub silent_ms: Option<u64>,
    /// How long ago it was last known to have everything.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub behind_ms: Option<u64>,
    /// The gateway that it concerns, as its host and port.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gateway: Option<String>,
    /// How many files, entries or bugs it concerns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The ids of the first lost files.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<String>,
    /// How far new timestamps are ahead of the machines' clocks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ahead_ms: Option<u64>,
    /// The size of the step of the clock that has caused a wait.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub step_ms: Option<u64>,
    /// When that wait ends.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// The first entries of the log that it concerns.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub entries: Vec<Index>,
    /// How often the servidor's log was found damaged in the last 30 days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occasions: Option<u64>,
}

impl QueryHandler for ClusterHealth {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
