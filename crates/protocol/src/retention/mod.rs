pub(super) mod operations;
pub(super) mod reads;

use serde::{Deserialize, Serialize};

use super::Timeline;
use crate::clock::WallTime;
use crate::log::Index;

/// An entry of a conversation, and the root of its thread if it is a reply.
pub type ExpiredEntry = (Index, Option<Index>);

/// Erases messages that have reached their age.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Expiry {
    /// The channel whose age they have reached; `None` for the age of the whole chat.
    pub channel: Option<Index>,
    /// The entry that set this age. If another one has replaced it, nothing is erased.
    pub setting: Index,
    /// They were all written before this time.
    pub before: WallTime,
    /// The messages of each conversation, and the operations that changed them.
    pub conversations: Vec<(Timeline, Vec<ExpiredEntry>)>,
    /// Entries that took no effect, and hold a text nevertheless.
    pub refused: Vec<Index>,
    /// The block of the log that is finished with this.
    pub block: Option<SweptBlock>,
    /// The deleted account, if they are of its conversations with other deleted ones. Then no age applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<SweptAccount>,
}

/// A deleted account whose private conversations are being gone through.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SweptAccount {
    /// Its id.
    pub user: Index,
    /// Whether nothing is left after this step.
    pub is_finished: bool,
}

/// What is left in a block of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SweptBlock {
    /// Its first index.
    pub first: Index,
    /// When the oldest of its remaining entries was written, up to `as_of`.
    pub oldest: Option<WallTime>,
    /// The last entry of the log when the block was read, and its time.
    pub as_of: (Index, WallTime),
}

impl Expiry {
    /// All entries that it erases.
    pub fn entries(&self) -> impl Iterator<Item = Index> {
        let listed = self.conversations.iter().flat_map(|(_, entries)| entries).map(|(index, _)| *index);
        listed.chain(self.refused.iter().copied())
    }
}
