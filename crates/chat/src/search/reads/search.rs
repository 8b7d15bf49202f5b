mod filters;
pub(super) mod find;
mod names;
mod unlisted;

use papo_protocol::log::Index;
use papo_protocol::query::{PAGE_BYTES, PresentMessage, QueryReply, Search, SearchHit, SearchPage};
use papo_protocol::{Record, Refusal};

use self::find::Found;
use crate::history::reads::messages::show;
use crate::query::{Asker, Plan, QueryRule};
use crate::search::dates::Calendar;
use crate::search::ranking::Question;
use crate::search::syntax::parse;
use crate::{ChatState, channels};

impl QueryRule for Search {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let (question, nothing) = resolve_search(self, &asker, user)?;
        let Some(Question { mut criteria, .. }) = question else {
            return Ok(Plan::Reply(QueryReply::Search(Box::new(nothing))));
        };
        let limit = self.page_size();
        let before = self.before;
        Ok(Plan::search(
            move |tables, index| {
                criteria.read_pins(tables);
                find::page(tables, index, &criteria, before, limit)
            },
            move |found, chat, find_mentions| {
                Ok(QueryReply::Search(Box::new(page(chat, user, found, nothing, find_mentions))))
            },
        ))
    }
}

/// Returns the question, unless nothing can meet it, and the reply for the case that nothing is found.
pub(super) fn resolve_search(
    query: &Search,
    asker: &Asker<'_>,
    user: Index,
) -> Result<(Option<Question>, SearchPage), Refusal> {
    let calendar = Calendar { now: asker.time, utc_offset: query.utc_offset.unwrap_or(0) };
    filters::resolve(asker.chat, user, calendar, &parse(&query.query)?)
}

pub(super) fn page(
    chat: &ChatState,
    user: Index,
    found: Found,
    nothing: SearchPage,
    find_mentions: &dyn Fn(&mut Record),
) -> SearchPage {
    let Found { hits, mut next, indexing } = found;
    let (mut messages, mut bytes) = (Vec::<SearchHit>::new(), 0);
    for hit in hits {
        // The sender of a private message may never have registered, and the message may have been deleted meanwhile.
        let conversation = hit.timeline.seen_by(user);
        let is_shown = channels::may_open(chat, user, conversation)
            && !chat.messages.is_deleted_message(hit.stored.entry.index);
        let message = is_shown.then(|| show::detailed(chat, &hit.stored, find_mentions)).flatten();
        let Some(message) = message.filter(|message| message.message.is_some()) else { continue };
        let message = PresentMessage { excerpts: hit.excerpts, ..message };
        let ((channel, with), title) =
            (channels::conversation_keys(chat, conversation), chat.channels.conversation_title(conversation));
        let texts = hit.highlights.iter().chain(&channel).chain(&title).chain(&with);
        bytes += show::size(&message) + texts.map(|text| text.len() + 3).sum::<usize>();
        if let Some(last) = messages.last().filter(|_| bytes > PAGE_BYTES) {
            next = Some(last.message.index);
            break;
        }
        messages.push(SearchHit { message, channel, title, with, highlights: hit.highlights });
    }
    if messages.is_empty() && next.is_none() {
        return SearchPage { indexing, ..nothing };
    }
    SearchPage { messages, more: next.is_some(), next, indexing, ..SearchPage::default() }
}
