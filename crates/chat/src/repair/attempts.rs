//! One attempt to get a chunk back: read the copy here again, ask the others, fetch the bytes, and store them.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Blob;
use papo_protocol::voters::ServerName;

use super::events::Purpose;
use super::{MOST_REPAIRS, Repairer};
use crate::ChunkId;
use crate::repair::{Answer, Condition, Context, Finding, Message, Notice, Outcome, Output, Task};

/// How many attempts run at a time, besides those for downloads. Their bytes share a connection with the heartbeats.
const AT_A_TIME: usize = 4;
/// How long another servidor may take to answer.
const PATIENCE: Duration = Duration::from_secs(5);

#[derive(Debug)]
pub(super) struct Attempt {
    number: u64,
    step: Step,
}

#[derive(Debug)]
enum Step {
    Reading,
    Asking { until: Instant, answers: BTreeMap<ServerName, Answer> },
    Fetching { until: Instant },
    Storing,
}

impl Repairer {
    pub(super) fn is_current(&self, chunk: ChunkId, number: u64) -> bool {
        self.attempts.get(&chunk).is_some_and(|attempt| attempt.number == number)
    }

    pub(super) fn begin_due_attempts(&mut self, context: &Context<'_>) {
        while self.attempts.len() < AT_A_TIME
            && let Some(chunk) = self.troubles.first_due(context.now)
        {
            self.begin_attempt(context, chunk);
        }
    }

    pub(super) fn begin_attempt(&mut self, context: &Context<'_>, chunk: ChunkId) {
        self.troubles.begin_attempt(chunk);
        if self.attempts.contains_key(&chunk) {
            return;
        }
        if chunk.entry > context.chat.last_applied() {
            // Until it is committed, the others may have another entry at its index.
            return self.postpone(context, chunk, Condition::Mending);
        }
        if !context.chat.files.has_chunk(chunk) {
            return self.drop_attempt(chunk);
        }
        self.last_number += 1;
        self.attempts.insert(chunk, Attempt { number: self.last_number, step: Step::Reading });
        self.run(chunk, Task::Read, Purpose::Attempt(self.last_number));
    }

    pub(super) fn take_finding(&mut self, context: &Context<'_>, chunk: ChunkId, finding: Finding) {
        if !context.chat.files.has_chunk(chunk) {
            return self.drop_attempt(chunk);
        }
        let Some(Attempt { number, step }) = self.attempts.get_mut(&chunk) else { return };
        match (&*step, finding) {
            (Step::Storing, Finding::Good(bytes)) => {
                self.note_repair(context.now, chunk);
                self.outputs.push_back(Output::Notice(chunk, Notice::Mended));
                if let Some(check) = &mut self.check {
                    check.note_mended(chunk.file);
                }
                self.succeed(context, chunk, bytes);
            }
            (Step::Storing, finding) => {
                if finding == Finding::Bad {
                    self.note_repair(context.now, chunk);
                }
                self.fail(context, chunk, Condition::Unmended);
            }
            (_, Finding::Good(bytes)) => self.succeed(context, chunk, bytes),
            (_, Finding::Bad) => {
                *step = Step::Asking { until: context.now + PATIENCE, answers: BTreeMap::new() };
                let question = Message::Ask { chunk, attempt: *number, with_bytes: false };
                self.send_to_all(context, &question);
                self.judge(context, chunk);
            }
            (_, Finding::Present | Finding::Unknown) => self.fail_without_news(context, chunk),
        }
    }

    pub(super) fn take_answer(
        &mut self,
        context: &Context<'_>,
        chunk: ChunkId,
        from: ServerName,
        answer: Answer,
    ) {
        if !context.chat.files.has_chunk(chunk) {
            return self.drop_attempt(chunk);
        }
        let is_given_up = self.repairs.get(&chunk).is_some_and(|(count, _)| *count >= MOST_REPAIRS);
        let Some(attempt) = self.attempts.get_mut(&chunk) else { return };
        let number = attempt.number;
        match (&mut attempt.step, answer) {
            // The other servidor has other settings, or the object has just come back.
            (Step::Asking { .. }, Answer::Has) if context.chat.files.is_in_bucket(chunk.file) => {
                self.fail(context, chunk, Condition::Unmended);
            }
            (Step::Asking { .. }, Answer::Has) if is_given_up => {
                self.fail(context, chunk, Condition::GivenUp);
            }
            (Step::Asking { .. }, Answer::Has) => {
                attempt.step = Step::Fetching { until: context.now + PATIENCE };
                self.send(from, Message::Ask { chunk, attempt: number, with_bytes: true });
            }
            (Step::Asking { answers, .. }, answer) => {
                answers.insert(from, answer);
                self.judge(context, chunk);
            }
            (Step::Fetching { .. }, Answer::Bytes(bytes)) => {
                attempt.step = Step::Storing;
                self.run(chunk, Task::Store(bytes), Purpose::Attempt(number));
            }
            (Step::Reading | Step::Fetching { .. } | Step::Storing, _) => {}
        }
    }

    pub(super) fn end_overdue_attempts(&mut self, context: &Context<'_>) {
        for chunk in self.attempts.keys().copied().collect::<Vec<_>>() {
            match self.attempts[&chunk].step {
                _ if !context.chat.files.has_chunk(chunk) => self.drop_attempt(chunk),
                Step::Asking { .. } => self.judge(context, chunk),
                Step::Fetching { until } if context.now >= until => {
                    self.fail(context, chunk, Condition::Unmended);
                }
                Step::Reading | Step::Fetching { .. } | Step::Storing => {}
            }
        }
    }

    /// Ends an attempt in which nobody has offered a copy, once all have answered or the time is over.
    fn judge(&mut self, context: &Context<'_>, chunk: ChunkId) {
        let Step::Asking { until, answers } = &self.attempts[&chunk].step else { return };
        if context.now < *until && !context.others.iter().all(|name| answers.contains_key(name)) {
            return;
        }
        let all = context.others.len() + 1;
        let lacking =
            context.others.iter().filter(|name| answers.get(*name) == Some(&Answer::Lacks)).count() + 1;
        let needed = if context.chat.files.is_in_bucket(chunk.file) { all / 2 + 1 } else { all };
        if lacking >= needed {
            self.fail(context, chunk, Condition::Lost);
        } else {
            self.fail_without_news(context, chunk);
        }
    }

    fn succeed(&mut self, context: &Context<'_>, chunk: ChunkId, bytes: Blob) {
        if self.is_lost(chunk) {
            self.send_to_all(context, &Message::Found { chunk });
        }
        self.troubles.remove(chunk);
        self.end_attempt(chunk, Outcome::Whole(bytes));
    }

    /// What was known to be lost stays so while a servidor is silent.
    fn fail_without_news(&mut self, context: &Context<'_>, chunk: ChunkId) {
        let condition = if self.is_lost(chunk) { Condition::Lost } else { Condition::Unmended };
        self.fail(context, chunk, condition);
    }

    fn fail(&mut self, context: &Context<'_>, chunk: ChunkId, condition: Condition) {
        let (notice, outcome) = match condition {
            Condition::Lost => (Some(Notice::Lost), Outcome::Lost),
            Condition::GivenUp => (Some(Notice::GivenUp), Outcome::Elsewhere),
            Condition::Mending | Condition::Unmended => (None, Outcome::Elsewhere),
        };
        if self.troubles.condition(chunk) != Some(condition) {
            self.outputs.extend(notice.map(|notice| Output::Notice(chunk, notice)));
        }
        self.postpone(context, chunk, condition);
        self.end_attempt(chunk, outcome);
    }

    /// Forgets a chunk whose file has ended.
    fn drop_attempt(&mut self, chunk: ChunkId) {
        self.troubles.remove(chunk);
        self.end_attempt(chunk, Outcome::Elsewhere);
    }

    fn end_attempt(&mut self, chunk: ChunkId, outcome: Outcome) {
        self.attempts.remove(&chunk);
        self.outputs.push_back(Output::Settled(chunk, outcome));
        if let Some(check) = &mut self.check {
            check.note_tried(chunk);
        }
    }

    fn send_to_all(&mut self, context: &Context<'_>, message: &Message) {
        for name in context.others {
            self.send(name.clone(), message.clone());
        }
    }
}
