//! Ends a list of messages early if its trees are large. The page asks for the rest, as it does after any short list.
//!
//! A servidor limits the bytes of the texts, but the tree of a table or of a nested list can be forty times as large as its text.

use std::collections::HashMap;

use papo_client::query::{ListPage, LookupReply, MessagePage, PresentMessage, Query, QueryReply, SearchPage};
use papo_client::{Answer, Answered, Ask, HistoryPage, Operation, Record, RequestId, RequestOutcome};
use papo_protocol::Layout;
use papo_protocol::log::Index;
use papo_protocol::wire::limits::MESSAGE_BYTES;

use super::tree;

/// Where a request begins to read. The messages nearest to that are kept.
#[derive(Clone, Copy)]
enum Start {
    Newest,
    Oldest,
    Around(Index),
}

/// The open requests of one page that do not begin with the newest message.
#[derive(Default)]
pub(super) struct Shortening(HashMap<RequestId, Start>);

impl Shortening {
    /// Notes a request of the page.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) {
        let (around, after) = match ask {
            Ask::Read(Query::Messages(query)) => (query.around, query.after),
            Ask::Read(Query::History(query)) => (None, query.after),
            _ => return,
        };
        let start = match (around, after) {
            (Some(index), _) => Start::Around(index),
            (None, Some(_)) => Start::Oldest,
            (None, None) => return,
        };
        self.0.insert(id.clone(), start);
    }

    pub(super) fn shorten(&mut self, answered: &mut Answered) {
        let start = self.0.remove(&answered.request).unwrap_or(Start::Newest);
        self.0.shrink_to_fit();
        match &mut answered.outcome {
            RequestOutcome::Stored(Answer::History(page)) => shorten_history(page, start),
            RequestOutcome::Stored(Answer::Read(reply)) => shorten_reply(reply, start),
            _ => {}
        }
    }
}

fn shorten_reply(reply: &mut QueryReply, start: Start) {
    match reply {
        QueryReply::Messages(page) => shorten_messages(page, start),
        QueryReply::Search(page) => shorten_search(page),
        // A ranking has no next page, so it loses its worst hits.
        QueryReply::RankedSearch(ranking) => {
            let hits = &mut ranking.page.messages;
            truncate(hits, |hit| texts_of(&hit.message));
            ranking.near.retain(|index| hits.iter().any(|hit| hit.message.index == *index));
        }
        QueryReply::Activity(page) | QueryReply::Threads(page) | QueryReply::SavedMessages(page) => {
            shorten_list(page);
        }
        QueryReply::OwnMessages(page) => {
            if let Some(last) = truncate(&mut page.messages, |own| vec![&own.message]) {
                page.next = Some(last.index);
            }
        }
        QueryReply::Lookup(reply) => shorten_lookup(reply),
        _ => {}
    }
}

fn shorten_search(page: &mut SearchPage) {
    if let Some(last) = truncate(&mut page.messages, |hit| texts_of(&hit.message)) {
        page.next = Some(last.message.index);
        page.more = true;
    }
}

fn shorten_list(page: &mut ListPage) {
    if let Some(last) = truncate(&mut page.messages, |listed| texts_of(&listed.message)) {
        page.next = Some(last.at);
        page.more = true;
    }
}

fn shorten_lookup(reply: &mut LookupReply) {
    let kept = fitting(reply.messages.iter().map(|found| texts_of(&found.message)));
    let rest = reply.messages.split_off(kept);
    reply.rest.splice(..0, rest.iter().map(|found| found.message.index));
}

fn shorten_messages(page: &mut MessagePage, start: Start) {
    let start = page.found.map_or(start, Start::Around);
    let count = page.messages.len();
    let nearest = match start {
        Start::Newest => count,
        Start::Oldest => 0,
        Start::Around(index) => page.messages.partition_point(|message| message.index < index),
    };
    let mut kept: Vec<usize> = (0..count).collect();
    kept.sort_by_key(|place| place.abs_diff(nearest));
    kept.truncate(fitting(kept.iter().map(|place| texts_of(&page.messages[*place]))));
    let (Some(&first), Some(&last)) = (kept.iter().min(), kept.iter().max()) else { return };
    // Events beyond the last message belong to the next page.
    if last + 1 < count {
        page.events.retain(|event| event.index < page.messages[last].index);
        page.messages.truncate(last + 1);
        page.newer = true;
    }
    if first > 0 {
        page.events.retain(|event| event.index > page.messages[first].index);
        page.messages.drain(..first);
        page.older = true;
    }
    page.more = if matches!(start, Start::Oldest) { page.newer } else { page.older };
}

fn shorten_history(page: &mut HistoryPage, start: Start) {
    let count = page.messages.len();
    let texts = page.messages.iter().map(|message| vec![text_in(&message.record).unwrap_or_default()]);
    if matches!(start, Start::Oldest) {
        let kept = fitting(texts);
        page.messages.truncate(kept);
    } else {
        let kept = fitting(texts.rev());
        page.messages.drain(..count - kept);
    }
    page.more |= page.messages.len() < count;
}

/// Keeps the first items that fit. Returns the last of them if there were more.
fn truncate<T>(items: &mut Vec<T>, texts: fn(&T) -> Texts<'_>) -> Option<&T> {
    let count = items.len();
    items.truncate(fitting(items.iter().map(texts)));
    items.last().filter(|_| items.len() < count)
}

/// How many of the messages, taken in order, have room for their trees. The first always has.
fn fitting<'a>(texts: impl Iterator<Item = Texts<'a>> + Clone) -> usize {
    // Most lists are no longer than one message may be, and need not be parsed twice.
    if texts.clone().flatten().map(str::len).sum::<usize>() <= MESSAGE_BYTES {
        return texts.count();
    }
    papo_protocol::wire::reply::fitting(texts.map(|own| own.into_iter().map(tree::size).sum()))
}

/// The text of a message, its caption and the texts of its layout, each of which gets a tree.
type Texts<'a> = Vec<&'a str>;

fn texts_of(message: &PresentMessage) -> Texts<'_> {
    let own = [&message.message, &message.caption].map(|text| text.as_deref().unwrap_or_default());
    let in_layout = message.layout.iter().flat_map(Layout::texts);
    own.into_iter().chain(in_layout.map(|text| text.markdown.as_str())).collect()
}

fn text_in(record: &Record) -> Option<&str> {
    match &record.operation {
        Operation::EditMessage(edit) => edit.message.as_str(),
        _ => record.text(),
    }
}
