use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::search::{Search, SearchPage};
use crate::log::Index;
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler};

/// Finds the messages that fit a query best. They need not have every word, and a typo is corrected. Filters, quotes and
/// exclusions stay strict. There is one page, so `before` is refused.
///
/// If the reply has `cut_short`, narrow the search with a filter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct RankedSearch(pub Search);

impl From<Search> for RankedSearch {
    fn from(keys: Search) -> Self {
        Self(keys)
    }
}

/// The reply to `ranked_search`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RankedPage {
    /// The hits, best first. There is never `more`.
    #[serde(flatten)]
    pub page: SearchPage,
    /// The indices of the hits that lack a word, or have it in a form that a search by date does not find.
    #[serde(default)]
    pub near: Vec<Index>,
    /// Whether the search ended before it had considered all messages.
    #[serde(default)]
    pub cut_short: bool,
}

impl QueryHandler for RankedSearch {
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
        if self.0.before.is_some() { Err(BadKey::Range("before")) } else { self.0.check() }
    }
}
