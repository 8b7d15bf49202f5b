//! Answers a write whose request id has an outcome.
//!
//! The id may have been used for something else. Only the entry shows that, and an old entry must be read from the disk.

use std::sync::Arc;

use super::{Answer, Output, RequestToken, SharedState};
use crate::clock::Instant;
use crate::{Outcome, RecordedOutcome, StateMachine};

/// A write, and the outcome that its id has.
#[derive(Debug)]
pub(super) struct Retry<S: StateMachine> {
    pub(super) asked: S::ContentHash,
    pub(super) recorded: RecordedOutcome<S::Refusal>,
}

impl<S: StateMachine> SharedState<S> {
    /// Returns the answer, or `None` if the write waits for the disk.
    pub(super) fn answer_retry(
        &mut self,
        now: Instant,
        (token, deadline): (RequestToken, Instant),
        retry: Retry<S>,
    ) -> Option<Answer<S::Refusal>> {
        let RecordedOutcome { index, outcome } = retry.recorded;
        // A refusal is returned even if the new request differs.
        if outcome != Outcome::Done {
            return Some(Answer::Written { outcome, index });
        }
        if let Some(entry) = self.log.get(index) {
            return Some(self.compare(&retry, entry));
        }
        let read = self.number_read();
        if let Err(answer) = self.requests.add_retry(now, token, deadline, read, retry) {
            return Some(answer);
        }
        self.outputs.push_back(Output::ReadLog { read, from: index, count: 1 });
        None
    }

    /// Answers the write that has waited for this read, if there is one.
    pub(super) fn finish_retry(&mut self, read: u64, entries: &[Arc<S::Entry>]) {
        if let Some((token, retry)) = self.requests.take_retry(read) {
            let answer = entries.first().map_or(Answer::NotServing, |entry| self.compare(&retry, entry));
            self.answer_all([(token, answer)]);
        }
    }

    fn compare(&self, &Retry { asked, recorded }: &Retry<S>, entry: &S::Entry) -> Answer<S::Refusal> {
        if S::may_match(asked, self.state.content_hash_of(entry)) {
            Answer::Written { outcome: recorded.outcome, index: recorded.index }
        } else {
            Answer::IdReused
        }
    }
}
