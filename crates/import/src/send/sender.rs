//! Sends records, each at most once, although another import may bring the same ones meanwhile.
//!
//! Servidores remember only the latest request ids of imports. So each request says up to which index the importer knows the
//! chat, and is refused if ids after that are forgotten. The importer then reads what is new, and leaves out what it finds there.
//!
//! Records go as a [series](papo_protocol::wire::series), which keeps their order. Where that gets no further, one record is sent by
//! itself, with retries, and its reply tells why.

use std::collections::BTreeSet;
use std::time::{Duration, SystemTime};

use papo_protocol::log::Index;
use papo_protocol::wire::Service;
use papo_protocol::wire::reply::{Failure as Refused, Reason};
use papo_protocol::wire::request::Request;
use papo_service::Failure;

use super::Waiting;
use crate::chat::{Chat, Pages};
use crate::here::Records;
use crate::named::Meaning;
use crate::stopped;

/// What others have written is read after this many of our own entries, so that few of those need to be remembered.
const MAX_OWN: usize = 16_384;
/// It is also read after this time, because an import may be paused for longer than the day for which ids are remembered.
const MAX_AGE: Duration = Duration::from_secs(600);

/// The index of a record in the chat, or its refusal.
pub(crate) type Sent = Result<Index, Refused>;

pub(crate) struct Sender {
    /// Whether it fails when somebody else has deleted an account or a channel, and whether it has.
    pub(crate) stops_at_freed_name: bool,
    pub(crate) has_stopped: bool,
    /// All records up to this index are known to the caller, or are our own.
    upto: Index,
    /// Our own entries after that.
    own: BTreeSet<Index>,
    /// By the wall clock, which runs on while a machine sleeps.
    read_at: SystemTime,
}

impl Sender {
    pub(crate) fn new(last: Index) -> Self {
        Self {
            upto: last,
            stops_at_freed_name: false,
            has_stopped: false,
            own: BTreeSet::new(),
            read_at: SystemTime::now(),
        }
    }

    /// Sends the records of a group that the chat lacks. Returns the result of each, or why it got no answer.
    pub(crate) fn send(
        &mut self,
        chat: &mut dyn Chat,
        known: &mut Records,
        group: &[Waiting],
        request: impl Fn(&Waiting) -> Request,
    ) -> Result<Vec<Result<Sent, Failure>>, Failure> {
        let mut results: Vec<Option<Result<Sent, Failure>>> = group.iter().map(|_| None).collect();
        let is_old = self.read_at.elapsed().map_or(true, |age| age >= MAX_AGE);
        let mut read_to = (is_old || self.own.len() >= MAX_OWN).then_some(self.upto);
        while results.iter().any(Option::is_none) {
            if let Some(index) = read_to.take() {
                self.read_on(chat, known, index).map_err(|failure| stopped("import", &failure))?;
            }
            let (mut open, mut requests) = (Vec::new(), Vec::new());
            for (at, waiting) in group.iter().enumerate() {
                if results[at].is_some() {
                    continue;
                }
                results[at] = known.find_imported(waiting.id, &waiting.import)?.map(|it| Ok(Ok(it.index)));
                if results[at].is_none() {
                    requests.push(Request { known: Some(self.upto), ..request(waiting) });
                    open.push(at);
                }
            }
            if requests.len() > 1 {
                let mut indices = chat.series(&requests).map_err(|failure| stopped("import", &failure))?;
                if indices.is_empty() {
                    indices.push(0);
                }
                let mut unexplained = Vec::new();
                for (sent, index) in open.into_iter().zip(requests).zip(indices) {
                    match index {
                        0 => unexplained.push(sent),
                        index => results[sent.0] = Some(Ok(self.note_own(index))),
                    }
                }
                (open, requests) = unexplained.into_iter().take(chat.in_flight()).unzip();
            }
            for (at, reply) in open.into_iter().zip(chat.replies(requests)) {
                match reply {
                    Ok(reply) if reply.answer.as_ref().is_err_and(|it| it.reason == Reason::Behind) => {
                        read_to = read_to.max(Some(reply.index));
                    }
                    Ok(reply) => {
                        results[at] = Some(Ok(reply.answer.and_then(|_| self.note_own(reply.index))));
                    }
                    Err(failure) => results[at] = Some(Err(failure)),
                }
            }
            give_up_after_failure(&mut results);
            // While nobody else writes, nothing needs to be read.
            while self.own.remove(&(self.upto + 1)) {
                self.upto += 1;
            }
        }
        Ok(results.into_iter().flatten().collect())
    }

    /// An index that is known to be another record's is only the answer that the chat remembers for the request id.
    fn note_own(&mut self, index: Index) -> Sent {
        if index > self.upto && self.own.insert(index) {
            Ok(index)
        } else {
            Err(Refused::new(Service::IMPORT, Reason::IdReused))
        }
    }

    /// Reads the rest of the log, at least up to `index`.
    fn read_on(&mut self, chat: &mut dyn Chat, known: &mut Records, index: Index) -> Result<(), Failure> {
        self.read_at = SystemTime::now();
        let mut pages = Pages::new(self.upto, index);
        while let Some(page) = pages.next(chat)? {
            for (at, record) in
                page.entries.iter().enumerate().filter(|(_, record)| !self.own.contains(&record.index))
            {
                if self.stops_at_freed_name
                    && Meaning::of(&record.from, &record.operation, &[]).frees_a_name()
                {
                    self.has_stopped = true;
                    return Err(Failure::failed("an account or a channel was deleted"));
                }
                known.add_ids(record, page.provenance.get(at))?;
            }
        }
        self.upto = pages.after;
        self.own.retain(|index| *index > pages.after);
        Ok(())
    }
}

/// If a record may still be missing, those that are not sent yet fail like it, because they would overtake it.
fn give_up_after_failure(results: &mut [Option<Result<Sent, Failure>>]) {
    let failure = results.iter().flatten().find_map(|result| match result {
        Ok(Err(refused)) if refused.reason.is_worth_a_retry() => Some(Ok(refused.clone())),
        Ok(_) => None,
        Err(failure) => Some(Err(failure.to_string())),
    });
    let Some(failure) = failure else { return };
    for result in results.iter_mut().filter(|result| result.is_none()) {
        *result = Some(failure.clone().map(Err).map_err(Failure::failed));
    }
}
