use papo_protocol::Timeline;
use papo_protocol::log::{ErasableData, Index};

use super::views::Change;

/// What the views of the store need to know about one accepted operation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ViewUpdate {
    /// The index of its entry in the log.
    pub index: Index,
    /// The timelines it is part of. The first is that of its conversation.
    pub timelines: Vec<Timeline>,
    /// Data that must not be shown any more, and is erased from all disks.
    pub erases: Vec<ErasableData>,
    /// What it changes in the present state of messages, and in what people have read.
    pub changes: Vec<Change>,
}
