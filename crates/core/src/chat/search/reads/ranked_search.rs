use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::search::find::{self, Found, Hit};
use super::search::{Search, SearchPage, page};
use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, BadKey, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::search::SearchIndex;
use crate::chat::search::ranking::{Question, rank};
use crate::chat::views::Tables;
use crate::log::Index;

/// Finds the messages that fit a query best. They need not have every word, and a slip is corrected. Filters, quotes and
/// exclusions stay strict. There is one page, so `before` is refused.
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

impl QueryRule for RankedSearch {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let (question, nothing) = self.0.resolve(&asker, user);
        let Some(mut question) = question else {
            let reply = RankedPage { page: nothing, ..RankedPage::default() };
            return Ok(Plan::Reply(QueryReply::RankedSearch(Box::new(reply))));
        };
        let limit = self.0.page_size();
        Ok(Plan::search(
            move |tables, index| {
                question.criteria.read_pins(tables);
                best(tables, index, &question, limit)
            },
            move |Best { found, mut near, cut_short }, chat, find_mentions| {
                let page =
                    SearchPage { more: false, next: None, ..page(chat, user, found, nothing, find_mentions) };
                near.retain(|index| page.messages.iter().any(|hit| hit.message.index == *index));
                Ok(QueryReply::RankedSearch(Box::new(RankedPage { page, near, cut_short })))
            },
        ))
    }
}

struct Best {
    found: Found,
    near: Vec<Index>,
    cut_short: bool,
}

fn best(tables: &dyn Tables, index: &dyn SearchIndex, question: &Question, limit: usize) -> Best {
    // Filters alone make no message better than another.
    if question.words.is_empty() {
        let found = find::page(tables, index, &question.criteria, None, limit);
        return Best { cut_short: found.next.is_some() && found.hits.len() < limit, found, near: Vec::new() };
    }
    let ranking = rank(tables, index, question);
    let mut found = Found { hits: Vec::new(), next: None, indexing: index.progress() };
    let mut near = Vec::new();
    for hit in ranking.hits.into_iter().take(limit) {
        if question.criteria.highlights(tables, &hit.message).is_none() {
            near.push(hit.message.entry.index);
        }
        found.hits.extend(Hit::load(tables, &hit.message, hit.highlights));
    }
    Best { found, near, cut_short: ranking.is_cut_short }
}
