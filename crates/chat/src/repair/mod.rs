//! Finds the bad copies of chunks at one servidor, replaces them by those of the others, and decides what is lost (P17).
//!
//! A [`Repairer`] goes through all chunks slowly. If a copy is bad, it asks every other servidor, and fetches the bytes from the
//! first that has them. Each servidor reads its own copy to answer, so damage that one of them meets is looked for by all.
//!
//! **A chunk is lost only if every voter has said that it lacks it.** They all share a bucket, so there a majority is enough,
//! unless somebody has it. None of this is in the log: it describes disks, and stops being true when a copy is put back.

mod attempts;
mod check;
mod events;
mod passes;
mod troubles;

use std::collections::{BTreeMap, VecDeque};

use papo_protocol::FileId;
use papo_protocol::clock::Instant;
use papo_protocol::wire::files::CheckProgress;
use papo_replica::repair::Troubles;
use serde::{Deserialize, Serialize};

use self::attempts::Attempt;
use self::check::Check;
use self::events::Purpose;
use self::passes::{PACES, Pass};
use self::troubles::{Repairs, of_file};
use crate::ChunkId;

pub use self::events::{Answer, Context, Finding, Input, Job, Message, Notice, Outcome, Output, Task};
pub use self::troubles::MOST_REPAIRS;
pub use papo_replica::repair::Condition;

/// How many bad chunks a bookmark lists. The passes find the others again.
const REMEMBERED: usize = 4096;

/// What a restart should keep, so that a servidor which never runs for long still gets through its files.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bookmark {
    passes: [Option<ChunkId>; PACES.len()],
    bad: Vec<ChunkId>,
}

/// The checks and repairs of one servidor.
#[derive(Debug)]
pub struct Repairer {
    passes: [Pass; PACES.len()],
    check: Option<Check>,
    troubles: Troubles<ChunkId>,
    repairs: Repairs,
    next_forgetting: Instant,
    attempts: BTreeMap<ChunkId, Attempt>,
    /// Numbers attempts and checks, so that a late result does not count for a later one.
    last_number: u64,
    outputs: VecDeque<Output>,
}

impl Default for Repairer {
    fn default() -> Self {
        Self::new(Instant::ZERO, Bookmark::default())
    }
}

impl Repairer {
    /// Continues at a bookmark.
    pub fn new(now: Instant, bookmark: Bookmark) -> Self {
        let mut troubles = Troubles::default();
        for chunk in bookmark.bad {
            troubles.add(now, chunk);
        }
        Self {
            passes: std::array::from_fn(|number| Pass::new(now, number, bookmark.passes[number])),
            check: None,
            troubles,
            repairs: Repairs::new(),
            next_forgetting: Instant::ZERO,
            attempts: BTreeMap::new(),
            last_number: now.as_nanos(),
            outputs: VecDeque::new(),
        }
    }

    /// Where it stands.
    pub fn bookmark(&self) -> Bookmark {
        let bad = self.troubles.range(..).map(|(chunk, _)| chunk).take(REMEMBERED).collect();
        Bookmark { passes: self.passes.each_ref().map(|pass| pass.after), bad }
    }

    /// Takes an event. [`Repairer::poll_output`] then has what is to be done.
    pub fn handle(&mut self, context: &Context<'_>, input: Input) {
        match input {
            Input::Tick => {
                self.forget_old(context);
                self.end_overdue_attempts(context);
                for pass in &mut self.passes {
                    self.outputs.extend(pass.next_jobs(context).into_iter().map(Output::Run));
                }
            }
            Input::Suspect(chunk) => self.troubles.add(context.now, chunk),
            Input::Needed(chunk) => {
                self.troubles.add(context.now, chunk);
                self.begin_attempt(context, chunk);
            }
            Input::Received { from, message } => self.receive(context, from, message),
            Input::Done(job, finding) => self.job_done(context, job, finding),
            Input::CheckAll { bucket } => {
                self.repairs.clear();
                self.last_number += 1;
                self.check = Some(Check::new(context.chat, self.last_number, bucket));
            }
        }
        self.begin_due_attempts(context);
        if let Some(check) = &mut self.check {
            self.outputs.extend(check.next_jobs(context.chat).into_iter().map(Output::Run));
        }
    }

    /// The next thing to do.
    pub fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front()
    }

    /// The condition of a file's worst chunk; `None` if none is known to be bad here.
    pub fn condition(&self, file: FileId) -> Option<Condition> {
        of_file(&self.troubles, file).map(|(_, condition)| condition).max()
    }

    /// All files that have a [condition](Repairer::condition).
    pub fn conditions(&self) -> BTreeMap<FileId, Condition> {
        let mut files = BTreeMap::new();
        for (chunk, condition) in self.troubles.range(..) {
            let worst = files.entry(chunk.file).or_insert(condition);
            *worst = condition.max(*worst);
        }
        files
    }

    /// Whether this chunk is known to be lost.
    pub fn is_lost(&self, chunk: ChunkId) -> bool {
        self.troubles.condition(chunk) == Some(Condition::Lost)
    }

    /// A chunk of the file that is known to be lost.
    pub fn lost_chunk(&self, file: FileId) -> Option<ChunkId> {
        of_file(&self.troubles, file)
            .find(|(_, condition)| *condition == Condition::Lost)
            .map(|(chunk, _)| chunk)
    }

    /// Whether a part of the file may exist nowhere. No message may then be confirmed with it (P1).
    pub fn is_in_doubt(&self, file: FileId) -> bool {
        of_file(&self.troubles, file).any(|(_, condition)| condition != Condition::GivenUp)
    }

    /// How far the last check on demand has come.
    pub fn check_progress(&self) -> Option<CheckProgress> {
        self.check.as_ref().map(|check| check.progress(&self.troubles))
    }

    fn receive(&mut self, context: &Context<'_>, from: String, message: Message) {
        match message {
            // The file may be deleted, or this servidor behind.
            Message::Ask { chunk, attempt, .. } if !context.chat.files.has_chunk(chunk) => {
                self.send(from, Message::Answer { chunk, attempt, answer: Answer::Unknown });
            }
            Message::Ask { chunk, attempt, with_bytes } => {
                self.run(chunk, Task::Read, Purpose::Answer { to: from, attempt, with_bytes });
            }
            Message::Answer { chunk, attempt, answer } if self.is_current(chunk, attempt) => {
                self.take_answer(context, chunk, from, answer);
            }
            Message::Answer { .. } => {}
            Message::Found { chunk } => self.troubles.hurry(context.now, chunk),
        }
    }

    fn job_done(&mut self, context: &Context<'_>, Job { chunk, purpose, .. }: Job, finding: Finding) {
        if !matches!(purpose, Purpose::Attempt(_)) {
            match finding {
                Finding::Bad => self.troubles.add(context.now, chunk),
                Finding::Good(_) => self.troubles.hurry(context.now, chunk),
                Finding::Present | Finding::Unknown => {}
            }
        }
        match purpose {
            Purpose::Attempt(number) if self.is_current(chunk, number) => {
                self.take_finding(context, chunk, finding);
            }
            Purpose::Attempt(_) => {}
            Purpose::Pass(number) => self.passes[number].job_done(),
            Purpose::Check(number) => {
                self.troubles.hurry(context.now, chunk);
                if let Some(check) = self.check.as_mut().filter(|check| check.number == number) {
                    let is_unchecked = finding == Finding::Unknown && context.chat.files.has_chunk(chunk);
                    check.job_done(chunk, is_unchecked, &self.troubles);
                }
            }
            Purpose::Answer { to, attempt, with_bytes } => {
                let answer = match finding {
                    Finding::Good(bytes) if with_bytes => Answer::Bytes(bytes),
                    Finding::Good(_) => Answer::Has,
                    Finding::Bad => Answer::Lacks,
                    Finding::Present | Finding::Unknown => Answer::Unknown,
                };
                self.send(to, Message::Answer { chunk, attempt, answer });
            }
        }
    }

    fn send(&mut self, to: String, message: Message) {
        self.outputs.push_back(Output::Send { to, message });
    }

    fn run(&mut self, chunk: ChunkId, task: Task, purpose: Purpose) {
        self.outputs.push_back(Output::Run(Job { chunk, task, purpose }));
    }
}
