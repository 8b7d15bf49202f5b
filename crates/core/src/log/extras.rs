use serde::{Deserialize, Serialize};

use super::Index;
use crate::chat::{ChatStart, KeywordMatches, Operation, Writing};

/// What the log knows of a message or an edit besides its released keys. Clients get the record without it.
///
/// The log stores fields by position. So a later field goes last, and is left out while it has its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct MessageExtras {
    /// The entry of the `schedule` that the message sends.
    pub scheduled: Option<Index>,
    /// Whether this text is to get no preview of a link.
    pub no_preview: bool,
    /// Whom this text calls by their keywords.
    pub keywords: KeywordMatches,
    /// How it belongs to other entries.
    pub writing: Writing,
    /// What its author says about the chat with an assistant that the message starts.
    pub chat: Option<ChatStart>,
    /// An entry at which this very text was in force already. A subject, a name, a status and a time zone can have this extra too.
    pub unchanged_at: Option<Index>,
    /// Whether the message starts a call.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub call: bool,
}

impl MessageExtras {
    /// The cluster version from which the log can hold extras.
    pub const SINCE_VERSION: u32 = 5;

    /// Leaves out what the operation cannot have.
    pub(super) fn of(self, operation: &Operation) -> Self {
        match operation.written_text() {
            Some(_) => self,
            None => Self { unchanged_at: self.unchanged_at, ..Self::default() },
        }
    }
}
