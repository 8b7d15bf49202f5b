//! A check on demand: it reads all chunks without a pause, and waits for one attempt at each bad one.

use std::collections::BTreeSet;

use papo_protocol::FileId;
use papo_protocol::wire::files::CheckProgress;
use papo_replica::repair::Troubles;

use super::events::Purpose;
use crate::repair::{Job, Task};
use crate::{ChatState, ChunkId};

/// How many chunks are read at a time.
const AT_A_TIME: usize = 4;

#[derive(Debug, Default)]
pub(super) struct Check {
    pub(super) number: u64,
    with_bucket: bool,
    after: Option<ChunkId>,
    is_at_end: bool,
    running_jobs: usize,
    chunks: u64,
    read: u64,
    unchecked: u64,
    /// The bad chunks that wait for their attempt.
    untried: BTreeSet<ChunkId>,
    mended: BTreeSet<FileId>,
}

impl Check {
    pub(super) fn new(chat: &ChatState, number: u64, with_bucket: bool) -> Self {
        let chunks = chat.files.chunks_after(None, |in_bucket| with_bucket || !in_bucket).count() as u64;
        Self { number, with_bucket, chunks, ..Self::default() }
    }

    pub(super) fn next_jobs(&mut self, chat: &ChatState) -> Vec<Job> {
        let wanted = AT_A_TIME - self.running_jobs;
        if self.is_at_end || wanted == 0 {
            return Vec::new();
        }
        let chunks = chat.files.chunks_after(self.after, |in_bucket| self.with_bucket || !in_bucket);
        let job = |chunk| Job { chunk, task: Task::Read, purpose: Purpose::Check(self.number) };
        let jobs: Vec<_> = chunks.take(wanted).map(job).collect();
        self.running_jobs += jobs.len();
        self.after = jobs.last().map(|job| job.chunk);
        self.is_at_end = jobs.len() < wanted;
        jobs
    }

    pub(super) fn job_done(&mut self, chunk: ChunkId, is_unchecked: bool, troubles: &Troubles<ChunkId>) {
        self.running_jobs -= 1;
        self.read += 1;
        self.unchecked += u64::from(is_unchecked);
        if troubles.condition(chunk).is_some() {
            self.untried.insert(chunk);
        }
    }

    pub(super) fn note_tried(&mut self, chunk: ChunkId) {
        self.untried.remove(&chunk);
    }

    pub(super) fn note_mended(&mut self, file: FileId) {
        self.mended.insert(file);
    }

    pub(super) fn progress(&self, troubles: &Troubles<ChunkId>) -> CheckProgress {
        // Files come and go during a check.
        let is_waiting = self.untried.iter().any(|chunk| troubles.condition(*chunk).is_some());
        let is_finished = self.is_at_end && self.running_jobs == 0 && !is_waiting;
        CheckProgress {
            chunks: if is_finished { self.read } else { self.chunks.max(self.read) },
            done: if is_finished { self.read } else { self.read - self.untried.len() as u64 },
            unchecked: self.unchecked,
            mended_files: self.mended.len() as u64,
            is_finished,
        }
    }
}
