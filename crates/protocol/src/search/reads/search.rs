//! The read `search`.

pub mod filters;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, BadKey, PresentMessage, QueryFacts, QueryHandler};

const DEFAULT_HITS: usize = 20;
const MAX_HITS: usize = 50;
const DAY_MINUTES: i32 = 24 * 60;

/// Finds messages in the conversations that the asker may read, newest first.
///
/// A search returns after 0.7 seconds. While `more` is true, ask again with `next` as `before`, even after an empty page.
/// A query can have 64 words, 40 filters and 8192 bytes, and a longer one is refused with `query_too_long`.
/// The web app lists the filters under "How to search".
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Search {
    /// Words in any form, "exact phrases", `-word`, `OR`, and filters such as `from:`, `in:`, `on:` and `has:`. There are no syntax errors.
    pub query: String,
    /// Only messages that were written before the entry with this index: the `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The most messages to return: 20 by default, at most 50.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
    /// The time zone of the query's dates, in minutes east of UTC.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub utc_offset: Option<i32>,
}

/// A page of what a search has found.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SearchPage {
    /// Newest first, or best first in a ranking.
    pub messages: Vec<SearchHit>,
    /// Whether there may be older ones. A search that takes long is answered with a short or empty page, and can go on.
    pub more: bool,
    /// The `before` of the next page, if there is `more`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
    /// The percentage of the history that is indexed, while searches are slow for that reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub indexing: Option<u8>,
    /// The filters that were not understood, as typed, such as names that the asker cannot see. Then nothing is found.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unknown: Vec<String>,
    /// The `unknown` filters that name no date.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub bad_dates: Vec<String>,
    /// The `unknown` filters that Papo does not have, such as `is:unread`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unsupported: Vec<String>,
}

/// A message that was found.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SearchHit {
    /// The message as it is now.
    #[serde(flatten)]
    pub message: PresentMessage,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The channel's present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The distinct pieces of its text and of its files that matched, as they are written there.
    #[serde(default)]
    pub highlights: Vec<String>,
}

impl QueryHandler for Search {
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
        let is_valid = self.utc_offset.is_none_or(|minutes| (-DAY_MINUTES..=DAY_MINUTES).contains(&minutes));
        if is_valid { Ok(()) } else { Err(BadKey::Range("utc_offset")) }
    }
}

impl Search {
    /// The most words of a query. A filter's count only if it is searched as text.
    pub const MAX_WORDS: usize = 64;
    /// The most filters of a query.
    pub const MAX_FILTERS: usize = 40;
    /// The most bytes of a query.
    pub const MAX_BYTES: usize = 8192;

    /// How many hits a page may have.
    pub fn page_size(&self) -> usize {
        self.limit.map_or(DEFAULT_HITS, |limit| limit.clamp(1, MAX_HITS as u64) as usize)
    }
}
