//! The connection to a running chat, and how its log is read.

use std::collections::VecDeque;

use papo_protocol::log::Index;
use papo_protocol::wire::limits::PAGE_ITEMS;
use papo_protocol::wire::reply::{Answer, ExportPage, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Provenance, Record};
use papo_service::Failure;
use papo_service::stage::Stage;

/// How many pages of the log are asked for together.
const PAGES_IN_FLIGHT: usize = 8;

/// A chat that takes several requests at a time.
pub trait Chat {
    /// How many requests may be sent together.
    fn in_flight(&self) -> usize;

    /// Whether the requests are sent with an operator's key.
    fn has_keys(&self) -> bool;

    /// What the display of progress calls a restore into this chat.
    fn activity(&self) -> &'static str {
        "importing"
    }

    /// Sends requests, which may take effect in any order, and returns the reply to each.
    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>>;

    /// Tries once to import records in this order, and returns what the reply to that [series](papo_protocol::wire::series) says, if one comes.
    fn series(&mut self, requests: &[Request]) -> Result<Vec<Index>, Failure>;

    /// Sends one request.
    fn reply(&mut self, request: Request) -> Result<Reply, Failure> {
        self.replies(vec![request]).remove(0)
    }
}

/// The cluster version that is in force.
pub fn cluster_version(chat: &mut dyn Chat) -> Result<u32, Failure> {
    let status = chat
        .reply(Request::new(Body::Status))?
        .answer
        .map_err(|refused| Failure::failed(refused.to_string()))?;
    Ok(if let Answer::Status(status) = status { status.cluster_version } else { 0 })
}

/// Calls `take` for each record of these pages. Returns the index up to which the records are complete.
pub(crate) fn each_record(
    chat: &mut dyn Chat,
    pages: Pages,
    what: &'static str,
    mut take: impl FnMut(&Record, Option<&Provenance>) -> Result<(), Failure>,
) -> Result<u64, Failure> {
    each_page(chat, pages, what, |ExportPage { entries, provenance, .. }| {
        entries.iter().enumerate().try_for_each(|(at, record)| take(record, provenance.get(at)))
    })
}

/// The same for whole pages.
pub(crate) fn each_page(
    chat: &mut dyn Chat,
    mut pages: Pages,
    what: &'static str,
    mut take: impl FnMut(ExportPage) -> Result<(), Failure>,
) -> Result<u64, Failure> {
    let mut stage = Stage::new(what, "entries");
    while let Some(page) = pages.next(chat)? {
        take(page)?;
        stage.reached(pages.after, Some(pages.seen));
    }
    Ok(pages.after)
}

/// Reads the log after an index, at least up to `seen`.
///
/// Nearly every entry is a record, so the starts of the next pages can be guessed, and servidores read those at the same time.
pub(crate) struct Pages {
    /// The records up to this index have been read.
    pub(crate) after: u64,
    /// The next page may come from a servidor that is further behind. It must have the entries that erased what earlier pages lack.
    seen: u64,
    has_more: bool,
    /// For the first request.
    request_id: Option<String>,
    /// Whether the last page had about the usual length, and nobody has written since the one before it.
    is_predictable: bool,
    /// The replies that have not been used yet, each with the index after which its page begins.
    ahead: VecDeque<(Index, Reply)>,
}

impl Pages {
    pub(crate) const fn new(after: u64, seen: u64) -> Self {
        Self { after, seen, has_more: true, request_id: None, is_predictable: false, ahead: VecDeque::new() }
    }

    pub(crate) fn with_request_id(self, request_id: Option<String>) -> Self {
        Self { request_id, ..self }
    }

    pub(crate) fn next(&mut self, chat: &mut dyn Chat) -> Result<Option<ExportPage>, Failure> {
        if !self.has_more {
            return Ok(None);
        }
        if !self.ahead.front().is_some_and(|(start, reply)| *start <= self.after && reply.index >= self.seen)
        {
            self.fetch(chat)?;
        }
        let (start, reply) = self.ahead.pop_front().expect("each request has a reply");
        let answer = reply.answer.map_err(|refused| Failure::failed(refused.to_string()))?;
        let Answer::Export(mut page) = answer else {
            return Err(Failure::failed("unexpected answer: not a page of records"));
        };
        let upto = page.upto;
        if page.more && upto <= start {
            return Err(Failure::broken_invariant(format!("the page after {start} ends at {upto}")));
        }
        drop_upto(&mut page, self.after);
        place_supplements(&mut page);
        let is_usual = (PAGE_ITEMS..2 * PAGE_ITEMS).contains(&(upto.saturating_sub(start) as usize));
        self.is_predictable = is_usual && reply.index == self.seen;
        self.after = self.after.max(upto);
        self.seen = reply.index.max(upto);
        self.has_more = page.more;
        Ok(Some(page))
    }

    fn fetch(&mut self, chat: &mut dyn Chat) -> Result<(), Failure> {
        let count = if self.is_predictable { chat.in_flight().min(PAGES_IN_FLIGHT) } else { 1 };
        let starts = (self.after..=self.seen.max(self.after)).step_by(PAGE_ITEMS).take(count);
        let requests = starts.clone().map(|after| Request {
            seen: self.seen,
            request_id: self.request_id.take(),
            ..Request::new(Body::Export { after, limit: PAGE_ITEMS })
        });
        let replies = chat.replies(requests.collect()).into_iter().collect::<Result<Vec<_>, _>>()?;
        self.ahead = starts.zip(replies).collect();
        Ok(())
    }
}

/// Drops the records that the previous page has had too.
fn drop_upto(page: &mut ExportPage, index: Index) {
    let repeated = page.entries.partition_point(|record| record.index <= index);
    page.entries.drain(..repeated);
    page.provenance.drain(..repeated.min(page.provenance.len()));
    page.remnants.retain(|(record, _)| record.index > index);
}

/// Puts each supplement among the records, behind that of its entry.
fn place_supplements(page: &mut ExportPage) {
    let supplements =
        page.remnants.extract_if(.., |(record, _)| record.operation.supplement_number().is_some());
    for (record, provenance) in supplements {
        let at = page.entries.partition_point(|it| it.index <= record.index);
        page.entries.insert(at, record);
        page.provenance.insert(at.min(page.provenance.len()), provenance);
    }
}
