use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::clock::WallTime;
use crate::log::ClusterId;
use crate::operation::Operation;

/// What follows the entries that came from the archive.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ForkStep {
    /// Begins a history of its own, as a rehearsal.
    Begin {
        /// Random.
        history: ClusterId,
        /// The time of the entry before.
        until: WallTime,
    },
    /// Replaces a chunk in the bucket by this one, whose bytes are on the disks.
    MoveToDisks(Box<Operation>),
    /// Ends a file of which the archive lacks a part.
    DropFile(FileId),
    /// Ends the rehearsal, at an operator's request.
    Promote,
}
