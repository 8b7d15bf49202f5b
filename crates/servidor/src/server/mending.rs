//! Carries out what the [repairer](papo_chat::repair) decides: on the disk, in the bucket, and with the other servidores.

use std::sync::mpsc;
use std::time::{Duration, Instant};

use papo_chat::repair::{Answer, Bookmark, Condition, Finding, Input, Job, Message, Notice, Output, Task};
use papo_chat::replica::Status;
use papo_chat::{ChunkId, files};
use papo_protocol::log::Entry;
use papo_protocol::voters::{DiskId, ServerName};
use papo_protocol::wire::files::FilesRequest;
use papo_service::{LogLimiter, LogLine};
use papo_store::{Checked, ChunkThread, Examined};
use papo_transport::{Frames, Net};
use serde::{Deserialize, Serialize};

use super::Server;
use super::read_pace::ReadPace;
use crate::bucket::{Bucket, KnownAddress};
use crate::codec;
use crate::requests::Outgoing;

/// How often the bookmark is saved, if it has changed.
const SAVE_EVERY: Duration = Duration::from_secs(10);
/// Counting the bad files takes at most this part of the loop's time, however many there are.
const COUNTING_SHARE: u32 = 100;

pub(super) struct Mending {
    pub(super) thread: ChunkThread,
    pace: ReadPace<Job>,
    /// The chunks that other servidores have asked about in this turn.
    asked: Vec<ChunkId>,
    done: mpsc::Receiver<(Job, Done)>,
    done_from: mpsc::Sender<(Job, Done)>,
    /// The servidores that are alive, and whose release knows these messages.
    reachable: Vec<ServerName>,
    bucket: KnownAddress,
    saved: Saved,
    next_save: Instant,
    next_count: Instant,
    log: LogLimiter,
}

enum Done {
    Disk(Examined),
    Bucket(Finding, Option<String>),
}

/// What a restart keeps.
#[derive(Default, PartialEq, Serialize, Deserialize)]
struct Saved {
    bookmark: Bookmark,
    bucket: KnownAddress,
}

impl Mending {
    pub(super) fn new(thread: ChunkThread, status: &Status, bucket: Option<&Bucket>) -> Self {
        let stored = thread
            .bookmark(Checked::Files)
            .and_then(|bytes| papo_protocol::codec::decode::<(DiskId, Saved)>(&bytes).ok());
        // The file stays when the log is set aside.
        let saved =
            stored.filter(|(disk, _)| *disk == status.me.disk).map(|(_, saved)| saved).unwrap_or_default();
        let mut known = saved.bucket.clone();
        if let Some(bucket) = bucket {
            known.change_to(&bucket.address, status.last);
        }
        let (done_from, done) = mpsc::channel();
        Self {
            thread,
            pace: ReadPace::new(Instant::now()),
            asked: Vec::new(),
            done,
            done_from,
            reachable: Vec::new(),
            bucket: known,
            saved,
            next_save: Instant::now(),
            next_count: Instant::now(),
            log: LogLimiter::new(log),
        }
    }
}

impl<N: Net> Server<N> {
    /// Continues at the bookmark, and with the entries in memory whose bytes the disk has not returned.
    pub(super) fn resume_mending(&mut self) {
        let now = self.clocks.now();
        self.requests.workers.repair.resume(now, self.mending.saved.bookmark.clone());
        let indices = (1..=self.replica.status(now).last).rev();
        let in_memory = indices.map_while(|index| self.replica.recent_entry(index));
        self.suspect(without_bytes(in_memory));
    }

    pub(super) fn suspect(&mut self, chunks: Vec<ChunkId>) {
        for chunk in chunks {
            self.mend(Input::Suspect(chunk));
        }
    }

    pub(super) fn mend(&mut self, input: Input) {
        if let Input::Received { message: Message::Ask { chunk, .. }, .. } = &input {
            self.mending.asked.push(*chunk);
        }
        self.requests.workers.repair.handle(self.clocks.now(), &self.replica, input);
    }

    /// Takes the finished jobs, and carries out the repairer's outputs.
    pub(super) fn turn_mending(&mut self) {
        for (job, done) in self.mending.done.try_iter().collect::<Vec<_>>() {
            match done {
                Done::Disk(Examined::InBucket(key)) => self.examine_in_bucket(job, key),
                Done::Disk(Examined::OnDisk(finding, cause)) => self.chunk_is_examined(job, finding, cause),
                Done::Bucket(finding, cause) => {
                    let finding = self.mending.bucket.judge(job.chunk.entry, finding);
                    self.chunk_is_examined(job, finding, cause);
                }
            }
        }
        while let Some(output) = self.requests.workers.repair.poll_output() {
            match output {
                Output::Send { to, message } => self.send_mending(to, &message),
                Output::Run(job) if self.can_wait(&job) => self.mending.pace.add(job),
                Output::Run(job) => self.examine_on_disk(job),
                Output::Settled(chunk, outcome) => {
                    for answer in
                        self.requests.chunk_is_settled(self.clocks.now(), &mut self.replica, chunk, &outcome)
                    {
                        self.send_answer(Some(answer));
                    }
                }
                Output::Notice(chunk, notice) => {
                    self.metrics.mended_chunks.inc_by(u64::from(notice == Notice::Mended));
                    let kind = match notice {
                        Notice::Mended => MENDED,
                        Notice::GivenUp => GIVEN_UP,
                        Notice::Lost => LOST,
                    };
                    self.mending
                        .log
                        .happened(kind, format_args!("file {}, entry {}", chunk.file, chunk.entry));
                }
            }
        }
        self.mending.asked.clear();
        while let Some(job) = self.mending.pace.next(Instant::now(), self.replica.chat().last_applied()) {
            self.examine_on_disk(job);
        }
    }

    /// Whether a job is a read that no repair waits for, here or elsewhere.
    fn can_wait(&self, job: &Job) -> bool {
        job.task == Task::Read
            && !self.mending.asked.contains(&job.chunk)
            && self.requests.workers.repair.repairer().condition(job.chunk.file).is_none()
    }

    fn examine_on_disk(&self, job: Job) {
        let (entry, task) = (job.chunk.entry, job.task.clone());
        let done = self.when_done(job);
        self.mending.thread.examine(entry, task, |examined| done(Done::Disk(examined)));
    }

    fn when_done(&self, job: Job) -> Box<dyn FnOnce(Done) + Send> {
        let (done_from, waker) = (self.mending.done_from.clone(), self.net.waker());
        // Looks come by the hundred, and can wait for the loop's next turn.
        let is_urgent = job.task != Task::Look;
        Box::new(move |done| {
            if done_from.send((job, done)).is_ok() && is_urgent {
                waker.wake();
            }
        })
    }

    fn examine_in_bucket(&mut self, job: Job, key: [u8; 32]) {
        let Some(bucket) = &self.bucket else { return self.mend(Input::Done(job, Finding::Unknown)) };
        let (folder, task) = (files::folder_of(self.replica.chat(), job.chunk.file), job.task.clone());
        let done = self.when_done(job);
        bucket.examine(folder, key, &task, |finding, cause| done(Done::Bucket(finding, cause)));
    }

    fn chunk_is_examined(&mut self, job: Job, finding: Finding, cause: Option<String>) {
        let is_new =
            self.requests.workers.repair.repairer().condition(job.chunk.file) <= Some(Condition::Mending);
        if let Some(cause) = cause.filter(|_| is_new && self.replica.chat().files.has_chunk(job.chunk)) {
            self.mending.log.happened(BAD, format_args!("file {}: {cause}", job.chunk.file));
            let is_on_disk = !self.replica.chat().files.is_in_bucket(job.chunk.file);
            self.metrics.damaged_chunks.inc_by(u64::from(is_on_disk && finding == Finding::Bad));
        }
        self.mend(Input::Done(job, finding));
    }

    fn send_mending(&mut self, to: ServerName, message: &Message) {
        // A servidor may have come since the last review.
        if !self.mending.reachable.contains(&to) {
            self.mending.reachable = reachable(&self.replica.status(self.clocks.now()));
        }
        let is_sent = (self.mending.reachable.contains(&to) || matches!(message, Message::Answer { .. }))
            && self.links.send_frames(
                &mut self.net,
                &to,
                codec::encode_mending(&self.header.sender, message),
            );
        // Nothing needs to wait for an answer that cannot come.
        if let (false, &Message::Ask { chunk, attempt, .. }) = (is_sent, message) {
            let message = Message::Answer { chunk, attempt, answer: Answer::Unknown };
            self.mend(Input::Received { from: to, message });
        }
    }

    pub(super) fn review_mending(&mut self, status: &Status) {
        self.mending.reachable = reachable(status);
        self.mending.log.log_overdue();
        self.mend(Input::Tick);
        self.turn_mending();
        let now = Instant::now();
        if now >= self.mending.next_count {
            self.requests.about.files =
                self.requests.workers.repair.health(self.replica.chat(), self.mending.thread.unerased());
            let health = &self.requests.about.files;
            self.metrics.show_file_health(health);
            self.mending.next_count = now + now.elapsed() * COUNTING_SHARE;
        }
        if now >= self.mending.next_save {
            self.save_mending();
        }
    }

    pub(super) fn save_mending(&mut self) {
        self.mending.next_save = Instant::now() + SAVE_EVERY;
        self.save_log_checks();
        let saved = Saved {
            bookmark: self.requests.workers.repair.repairer().bookmark(),
            bucket: self.mending.bucket.clone(),
        };
        if saved != self.mending.saved {
            let bytes = rmp_serde::to_vec(&(self.replica.me().disk, &saved))
                .expect("writing to memory does not fail");
            self.mending.thread.save_bookmark(Checked::Files, bytes);
            self.mending.saved = saved;
        }
    }

    pub(super) fn send_files_report(&mut self, envelope: Frames, request: &FilesRequest) {
        if request.trust_bucket {
            self.mending.bucket.trust();
        }
        let now = self.clocks.now();
        let mut report = self.requests.asked_about_files(now, &mut self.replica, request.clone());
        self.report_on_log(request, &mut report);
        report.bucket_is_in_doubt = self.mending.bucket.is_in_doubt();
        let (time, clock) = self.requests.stamps(now, &self.replica);
        self.send_answer(Some(Outgoing::Direct { envelope, payload: report.encode(time, clock) }));
    }
}

/// The chunks of those entries that lack their bytes.
pub(super) fn without_bytes<'a>(entries: impl Iterator<Item = &'a Entry>) -> Vec<ChunkId> {
    entries.filter(|entry| entry.lacks_bytes()).filter_map(ChunkId::of).collect()
}

fn reachable(status: &Status) -> Vec<ServerName> {
    let peers = status.peers.iter().filter(|peer| peer.alive);
    peers.map(|peer| peer.id.name.clone()).collect()
}

const BAD: &str = "a chunk of a file cannot be read or stored";
const MENDED: &str = "a chunk of a file was repaired with the copy of another servidor";
const GIVEN_UP: &str = "a chunk keeps vanishing from this disk, and is no longer repaired: keep virus scanners out of the folder, and run `papo files check`";
const LOST: &str = "a file is lost, because no good copy of a chunk is left: see `papo files lost`";

fn log(LogLine { kind, count, what }: LogLine) {
    match kind {
        MENDED => tracing::info!(count, example = what, "{kind}"),
        BAD => tracing::warn!(count, example = what, "{kind}"),
        _ => tracing::error!(count, example = what, "{kind}"),
    }
}
