use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler};

/// The most bytes of a request id.
const LONGEST_ID: usize = 64;

/// Finds out whether a write of the asker has taken effect, however long ago it was sent.
///
/// After 24 hours, a refused write outside conversations, such as `save`, counts as found.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Receipt {
    /// The `request_id` of the write.
    pub of: String,
    /// Any index that the asker knew before they sent the write, or the `next` of the answer before.
    #[serde(default)]
    pub after: Index,
}

/// What became of the write. Without any key, it has not taken effect so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct WriteReceipt {
    /// The index at which it took effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub found: Option<Index>,
    /// Whether it was refused or withdrawn within the last 24 hours, so that its id is used up.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub spent: bool,
    /// Whether it was accepted within that time but has changed nothing, such as a reaction that was there already.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unchanged: bool,
    /// Where the search goes on, if it is unfinished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

impl QueryHandler for Receipt {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        if (1..=LONGEST_ID).contains(&self.of.len()) { Ok(()) } else { Err(BadKey::Range("of")) }
    }
}
