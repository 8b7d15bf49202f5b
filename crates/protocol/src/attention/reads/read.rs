use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler, conversation_names, require_conversation};

/// Notes that the asker has read up to an index, and lets their other devices know. Markers only advance.
///
/// It is safe to repeat. If a crash has set the marker back, send it again. To mark a whole conversation as read, send the
/// `index` of a fresh reply as `upto`.
///
/// A client that marks messages as read automatically must keep `upto` below each message of `activity` that it has not shown,
/// and use `mark_read` for those that it has shown out of order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MarkRead {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// The root of a thread, if only that was read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// The last index that was read.
    pub upto: Index,
}

impl QueryHandler for MarkRead {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        conversation_names(&mut self.channel, &mut self.with)
    }

    fn check(&self) -> Result<(), BadKey> {
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}
