use serde::{Deserialize, Serialize};

use super::operation::Operation;
use crate::clock::{Lamport, WallTime};
use crate::log::Index;

/// One step of restoring a backup.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[allow(clippy::large_enum_variant, reason = "nearly all steps are records")]
pub enum RestoreStep {
    /// Gives the author an id, before any record is restored.
    Reserve(Reservation),
    /// An operation of the backup. Its references are indices of this log.
    Record {
        /// The operation. Its text may be erased.
        operation: Operation,
        /// When it first happened.
        time: WallTime,
        /// The Lamport clock that it had then.
        clock: Lamport,
        /// Whether its author was authenticated then.
        is_authenticated: bool,
        /// Whether its chat had read markers then.
        is_tracked: bool,
    },
}

/// How a name is kept for its owner during and after a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Reservation {
    /// It has nothing private, so anybody may register it.
    Open,
    /// Only its restored password or an invitation for the name opens it. Refused if somebody has registered it.
    Locked,
    /// The same for a user whom an earlier import has restored, and who may have an account by now.
    LockedAgain,
}

/// What a backup holds of an entry besides its [`Record`](crate::Record).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provenance {
    /// The id of the author, then those of the names in the operation. Names cannot tell deleted accounts apart, and may
    /// change during an export.
    pub ids: Vec<Index>,
    /// Whether the author was authenticated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub authenticated: bool,
    /// Whether the entry was itself restored from a backup.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restored: bool,
    /// Whether the chat had read markers when it was written. If not, it counts as read.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub tracked: bool,
    /// Whether it is an expulsion that may have decided who owns a channel. A restore repeats it even if it was lifted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub binding: bool,
}
