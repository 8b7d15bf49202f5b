use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::PresentMessage;

/// A message with the indices of its people, since names do not tell deleted accounts apart.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TakeoutMessage {
    /// It has no text if it is deleted, but has replies.
    pub present: PresentMessage,
    /// A channel and 0, or the two people of a direct conversation.
    pub conversation: (Index, Index),
    /// Who wrote it.
    pub author: Index,
    /// Each emoji with its people, in the order given.
    pub reactions: Vec<(String, Vec<Index>)>,
    /// The accounts and handles that it mentions. It is absent if none is known, and the message is imported or older than the log's mentions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mentioned: Option<Vec<Index>>,
    /// Who has pinned it, if that is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pinned_by: Option<Index>,
    /// Who has missed the call that it has started.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missed: Vec<Index>,
    /// When the root of its thread was written.
    pub root_timestamp: Option<String>,
}
