//! The slow passes over all chunks. Looking finds a missing one soon and cheaply, and only reading finds a damaged one.

use std::time::Duration;

use papo_protocol::clock::Instant;

use super::events::Purpose;
use crate::ChunkId;
use crate::repair::{Context, Job, Task};

const LONGEST_REST: Duration = Duration::from_hours(24 * 14);

pub(super) struct Pace {
    in_bucket: bool,
    task: Task,
    chunks_per_tick: usize,
    /// The rest after a pass is this many times as long as the pass took.
    rest_factor: u32,
    shortest_rest: Duration,
}

/// With 10 GiB of large files, these find a missing chunk on a disk within 11 minutes, and a damaged one within 15 hours. In a bucket that
/// takes 2 and 29 days, and downloads at most 11 GiB a month.
pub(super) const PACES: [Pace; 4] = [
    Pace {
        in_bucket: false,
        task: Task::Look,
        chunks_per_tick: 128,
        rest_factor: 3,
        shortest_rest: Duration::from_secs(10),
    },
    Pace {
        in_bucket: false,
        task: Task::Read,
        chunks_per_tick: 4,
        rest_factor: 9,
        shortest_rest: Duration::from_secs(45),
    },
    Pace {
        in_bucket: true,
        task: Task::Look,
        chunks_per_tick: 8,
        rest_factor: 0,
        shortest_rest: Duration::from_secs(30),
    },
    Pace {
        in_bucket: true,
        task: Task::Read,
        chunks_per_tick: 2,
        rest_factor: 0,
        shortest_rest: Duration::from_mins(2),
    },
];

#[derive(Debug)]
pub(super) struct Pass {
    /// Its place in [`PACES`].
    number: usize,
    /// The last chunk that it has come to.
    pub(super) after: Option<ChunkId>,
    begins: Instant,
    running_jobs: usize,
}

impl Pass {
    pub(super) fn new(now: Instant, number: usize, after: Option<ChunkId>) -> Self {
        let pace = &PACES[number];
        // Only a disk is likely to have changed while the servidor was stopped.
        let begins = if pace.in_bucket { now + pace.shortest_rest } else { now };
        Self { number, after, begins, running_jobs: 0 }
    }

    /// Returns the jobs of one tick.
    pub(super) fn next_jobs(&mut self, &Context { now, chat, coordinates, .. }: &Context<'_>) -> Vec<Job> {
        let pace = &PACES[self.number];
        if now < self.begins || self.running_jobs > 0 || pace.in_bucket && !coordinates {
            return Vec::new();
        }
        let chunks = chat.files.chunks_after(self.after, |in_bucket| in_bucket == pace.in_bucket);
        let job = |chunk| Job { chunk, task: pace.task.clone(), purpose: Purpose::Pass(self.number) };
        let jobs: Vec<_> = chunks.take(pace.chunks_per_tick).map(job).collect();
        self.running_jobs = jobs.len();
        self.after = jobs.last().map(|job| job.chunk);
        if jobs.len() < pace.chunks_per_tick {
            self.after = None;
        }
        // A bucket's requests cost money, so it rests after each step. No restart can then shorten a long rest.
        if self.after.is_none() || pace.in_bucket {
            self.begins =
                now + ((now - self.begins) * pace.rest_factor).clamp(pace.shortest_rest, LONGEST_REST);
        }
        jobs
    }

    pub(super) fn job_done(&mut self) {
        self.running_jobs -= 1;
    }
}
