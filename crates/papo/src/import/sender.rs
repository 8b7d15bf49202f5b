//! Sends records, each at most once, although another import may bring the same ones meanwhile.
//!
//! Servidores remember only the latest request ids of imports. So each request says up to which index the importer knows the
//! chat, and is refused if ids after that are forgotten. The importer then reads what is new, and leaves out what it finds there.

use std::collections::BTreeSet;
use std::time::{Duration, SystemTime};

use papo_core::log::Index;
use papo_service::Failure;
use papo_wire::reply::{Failure as Refused, Reason};
use papo_wire::request::Request;

use super::known::Known;
use super::order::Waiting;
use super::stopped;
use crate::ask::Chat;
use crate::export::Pages;

/// What others have written is read after this many of our own entries, so that few of those need to be remembered.
const MAX_OWN: usize = 16_384;
/// It is also read after this time, because an import may be paused for longer than the day for which ids are remembered.
const MAX_AGE: Duration = Duration::from_secs(600);

/// The index of a record in the chat, or its refusal.
pub(super) type Sent = Result<Index, Refused>;

pub(super) struct Sender {
    pub(super) known: Known,
    /// All records up to this index are in `known`, or are our own.
    upto: Index,
    /// Our own entries after that.
    own: BTreeSet<Index>,
    /// By the wall clock, which runs on while a machine sleeps.
    read_at: SystemTime,
}

impl Sender {
    pub(super) fn new(known: Known) -> Self {
        Self { upto: known.last, known, own: BTreeSet::new(), read_at: SystemTime::now() }
    }

    /// Sends the records of a group that the chat lacks. Returns the result of each, or why it got no answer.
    pub(super) fn send(
        &mut self,
        chat: &mut impl Chat,
        group: &[Waiting],
        request: impl Fn(&Waiting) -> Request,
    ) -> Result<Vec<Result<Sent, Failure>>, Failure> {
        let mut results: Vec<Option<Result<Sent, Failure>>> = group.iter().map(|_| None).collect();
        let is_old = self.read_at.elapsed().map_or(true, |age| age >= MAX_AGE);
        let mut read_to = (is_old || self.own.len() >= MAX_OWN).then_some(self.upto);
        while results.iter().any(Option::is_none) {
            if let Some(index) = read_to.take() {
                self.read_on(chat, index).map_err(|failure| stopped("import", &failure))?;
            }
            let (mut open, mut requests) = (Vec::new(), Vec::new());
            for (waiting, result) in group.iter().zip(&mut results).filter(|(_, result)| result.is_none()) {
                *result = self.known.find_imported(waiting.id, &waiting.import)?.map(|index| Ok(Ok(index)));
                if result.is_none() {
                    requests.push(Request { known: Some(self.upto), ..request(waiting) });
                    open.push(result);
                }
            }
            for (result, reply) in open.into_iter().zip(chat.replies(requests)) {
                match reply {
                    Ok(reply) if reply.answer.as_ref().is_err_and(|it| it.reason == Reason::Behind) => {
                        read_to = read_to.max(Some(reply.index));
                    }
                    Ok(reply) => {
                        self.own.extend(
                            Some(reply.index).filter(|index| reply.answer.is_ok() && *index > self.upto),
                        );
                        *result = Some(Ok(reply.answer.map(|_| reply.index)));
                    }
                    Err(failure) => *result = Some(Err(failure)),
                }
            }
            // While nobody else writes, nothing needs to be read.
            while self.own.remove(&(self.upto + 1)) {
                self.upto += 1;
            }
        }
        Ok(results.into_iter().flatten().collect())
    }

    /// Reads the rest of the log, at least up to `index`.
    fn read_on(&mut self, chat: &mut impl Chat, index: Index) -> Result<(), Failure> {
        self.read_at = SystemTime::now();
        let mut pages = Pages::new(self.upto, index);
        while let Some(page) = pages.next(chat)? {
            for record in page.entries.iter().filter(|record| !self.own.contains(&record.index)) {
                self.known.add_ids(record)?;
            }
        }
        self.upto = pages.after;
        self.own.retain(|index| *index > pages.after);
        Ok(())
    }
}
