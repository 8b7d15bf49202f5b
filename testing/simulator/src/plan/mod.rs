//! The plan of a run: everything that is done to the cluster, as data.
//!
//! A plan is created from a seed. To shrink it, parts are left out, and a run of the rest shows whether it still fails. What the
//! plan does not fix, such as the delay of each message, is drawn during the run from [`Plan::seed`].

mod draw;
mod fault;

use serde::{Deserialize, Serialize};

pub use fault::{Fault, LogDamage, LogFault, Planned, Point, Victims, Whom};

use crate::cluster::time::Time;

/// The plan of a run. Times are in microseconds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    /// The seed of everything that is random during the run.
    pub seed: u64,
    /// The servidores: the founders, and those that may be admitted later.
    pub servidores: Vec<ServidorPlan>,
    /// What the network does to every message.
    pub network: NetworkPlan,
    /// The shortest and the longest sync.
    pub sync: (u64, u64),
    /// The clients.
    pub clients: Vec<ClientPlan>,
    /// The real client sessions, and the real services between them and the servidores.
    #[serde(default)]
    pub services: Option<ServicesPlan>,
    /// How many writes may wait at a servidor, and how many reads. `None` means the default.
    #[serde(default)]
    pub limit: Option<usize>,
    /// Whether clients and people upload files. Without them, a run draws the same random numbers as before files existed, so
    /// kept plans still lead to what they once found.
    #[serde(default)]
    pub files: bool,
    /// Whether clients often leave channels, expel each other and delete their accounts. Like `files`, it changes no other plan.
    #[serde(default)]
    pub departures: bool,
    /// Whether faults of clocks and files may strike all servidores at once. It needs `services`, and changes no other plan.
    #[serde(default)]
    pub one_machine: bool,
    /// When the chaos ends.
    pub chaos: u64,
    /// The faults, ordered by time.
    pub faults: Vec<Planned>,
    /// The order in which servidores are healed, until the healthy ones are a majority of every current list of voters.
    pub healing: Vec<usize>,
}

/// One servidor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ServidorPlan {
    /// When it is first started.
    pub starts: u64,
    /// Parts per million by which its clocks are fast.
    pub drift: i64,
    /// How far its wall clock is ahead, in milliseconds.
    pub offset: i64,
    /// Whether referencia gives it a rank in time.
    pub ranked: bool,
    /// Whether it is a founder of the cluster.
    #[serde(default = "founds")]
    pub founds: bool,
}

fn founds() -> bool {
    true
}

/// The network, apart from faults on single links.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NetworkPlan {
    /// The shortest and the longest delay of a message.
    pub delay: (u64, u64),
    /// The share of messages that is lost.
    pub loss: f64,
    /// The share of broadcasts that is lost in addition.
    pub broadcast_loss: f64,
    /// The share that arrives twice.
    pub duplication: f64,
    /// The share that is held back.
    pub straggling: f64,
    /// The longest time that a message is held back.
    pub straggle: u64,
}

/// One client.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClientPlan {
    /// The number of its requests.
    pub requests: usize,
    /// The approximate pause between two requests.
    pub think: u64,
    /// The number of extra letters in its messages.
    pub wordy: usize,
}

/// Clients with real sessions, behind real brokers and proxies.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ServicesPlan {
    /// The number of sessions.
    pub people: usize,
    /// The number of requests of each.
    pub requests: usize,
    /// The approximate pause between two requests.
    pub think: u64,
    /// The number of extra letters in their messages.
    #[serde(default)]
    pub wordy: usize,
    /// Whether everybody needs a password.
    #[serde(default)]
    pub strict: bool,
}

/// Converts microseconds to virtual time.
pub fn us(span: u64) -> Time {
    span * crate::cluster::time::US
}

impl Plan {
    /// Returns the plan of this seed.
    pub fn drawn(seed: u64) -> Self {
        draw::plan(seed)
    }

    /// Whether any of its faults damages entries of a log.
    pub fn damages_logs(&self) -> bool {
        self.faults.iter().any(|planned| {
            matches!(planned.fault, Fault::DamageLogs(_) | Fault::LoseText | Fault::LoseNote(..))
        })
    }
}
