use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{QueryReply, RankedPage, RankedSearch, SearchPage};

use super::search::find::{self, Found, Hit};
use super::search::{page, resolve_search};
use crate::query::{Asker, Plan, QueryRule};
use crate::search::SearchIndex;
use crate::search::deadline::{Deadline, Late};
use crate::search::ranking::{OVERTIME, Question, Ranked, Ranking, rank};
use crate::views::Tables;

impl QueryRule for RankedSearch {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let (question, nothing) = resolve_search(&self.0, &asker, user)?;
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
    let Ranking { hits, mut is_cut_short } = rank(tables, index, question);
    let mut found = Found { hits: Vec::new(), next: None, indexing: index.progress() };
    let mut near = Vec::new();
    for Ranked { message, highlights, is_near, .. } in hits.into_iter().take(limit) {
        let Some(mut hit) = Hit::load(tables, &message, highlights) else { continue };
        match message.excerpts(&hit.highlights, Deadline::at(index, OVERTIME)) {
            Ok(excerpts) => hit.excerpts = excerpts,
            Err(Late) => is_cut_short = true,
        }
        near.extend(is_near.then_some(message.entry.index));
        found.hits.push(hit);
    }
    Best { found, near, cut_short: is_cut_short }
}
