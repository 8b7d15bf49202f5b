//! What a servidor tells of damage to its log in a status.

use serde::{Deserialize, Serialize};

use crate::log::Index;

/// The entries of which a servidor has no good copy, and how its disk has fared.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LogHealth {
    /// Those that it is repairing.
    pub mending: DamagedEntries,
    /// Those that it has failed to repair so far. A servidor that does not answer may have them, or this disk refuses the repair.
    pub unmended: DamagedEntries,
    /// Those that nobody has.
    pub lost: DamagedEntries,
    /// Those of which only a text or a name is lost. They are served as if that had been erased.
    pub lost_texts: DamagedEntries,
    /// The entry that it needs before it can vote or serve again.
    pub waits_for: Option<Index>,
    /// While it waits, the last entry that it once had.
    pub had: Option<Index>,
    /// Whether damage has cost this disk its vote, which only a majority of the others can give back.
    pub has_lost_vote: bool,
    /// How many entries it has repaired on this disk.
    pub mended: u64,
    /// On how many separate occasions this disk's log was found damaged in the last 30 days.
    pub occasions: u64,
}

impl LogHealth {
    /// Whether the disk should be replaced, because it keeps damaging the log.
    pub const fn keeps_failing(&self) -> bool {
        self.occasions >= 3
    }
}

/// Some entries of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct DamagedEntries {
    /// How many there are.
    pub count: u64,
    /// The first [`DamagedEntries::NAMED`] of them.
    pub first: Vec<Index>,
}

impl DamagedEntries {
    /// How many entries a status names.
    pub const NAMED: usize = 20;
}
