//! The connection to a running chat, and how its log is read.

use papo_core::chat::{Provenance, Record};
use papo_core::log::Index;
use papo_service::Failure;
use papo_service::stage::Stage;
use papo_wire::limits::PAGE_ITEMS;
use papo_wire::reply::{Answer, ExportPage, Reply};
use papo_wire::request::{Body, Request};

/// A chat that takes several requests at a time.
pub trait Chat {
    /// How many requests may be sent together.
    fn in_flight(&self) -> usize;

    /// Whether the requests are sent with an operator's key.
    fn has_keys(&self) -> bool;

    /// Sends requests, which may take effect in any order, and returns the reply to each.
    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>>;

    /// Tries once to import records in this order, and returns what the reply to that [series](papo_wire::series) says, if one comes.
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
pub(crate) struct Pages {
    /// The records up to this index have been read.
    pub(crate) after: u64,
    seen: u64,
    has_more: bool,
    /// For the first request.
    request_id: Option<String>,
}

impl Pages {
    pub(crate) const fn new(after: u64, seen: u64) -> Self {
        Self { after, seen, has_more: true, request_id: None }
    }

    pub(crate) fn with_request_id(self, request_id: Option<String>) -> Self {
        Self { request_id, ..self }
    }

    pub(crate) fn next(&mut self, chat: &mut dyn Chat) -> Result<Option<ExportPage>, Failure> {
        let Self { after, seen, has_more, .. } = *self;
        if !has_more {
            return Ok(None);
        }
        // The next page may come from a servidor that is further behind. It must have the entries that erased what
        // earlier pages lack.
        let reply = chat.reply(Request {
            seen,
            request_id: self.request_id.take(),
            ..Request::new(Body::Export { after, limit: PAGE_ITEMS })
        })?;
        let answer = reply.answer.map_err(|refused| Failure::failed(refused.to_string()))?;
        let Answer::Export(page) = answer else {
            return Err(Failure::failed("unexpected answer: not a page of records"));
        };
        let upto = page.upto;
        if page.more && upto <= after {
            return Err(Failure::broken_invariant(format!("the page after {after} ends at {upto}")));
        }
        *self = Self {
            after: upto.max(after),
            seen: reply.index.max(upto),
            has_more: page.more,
            request_id: None,
        };
        Ok(Some(page))
    }
}
