//! Connects the [`Mender`] with requests: those that wait for it, those that it stops, and those of `papo files`.

use std::time::Duration;

use papo_core::chat::query::PresentMessage;
use papo_core::chat::{ChatState, ChunkId, FileId, FileUpkeep, Operation, Refusal};
use papo_core::clock::{Instant, Now};
use papo_core::log::{Blob, NameKind, Payload};
use papo_core::mending::{Bookmark, Condition, Context, Finding, Input, Mender, Outcome, Output};
use papo_core::replica::{Replica, RequestToken};
use papo_core::voters::ServerName;
use papo_wire::files::{FilesReport, FilesRequest, PAGE};
use papo_wire::reply::FileHealth;
use papo_wire::request::{Body, Request};

use crate::requests::{ClientRequests, Outgoing, Pending};

/// How long a download waits for the mender. Another servidor can then still answer in time.
const PATIENCE: Duration = Duration::from_millis(1500);

#[derive(Debug, Default)]
pub(super) struct Mending {
    pub(super) mender: Mender,
    /// The other servidores, as of the last event that needed them.
    others: Option<Vec<ServerName>>,
    pub(super) downloads: Vec<HeldDownload>,
}

/// A download that waits for what the mender finds out about a chunk.
#[derive(Debug)]
pub(super) struct HeldDownload {
    token: RequestToken,
    chunk: ChunkId,
    /// Where its bytes begin in that chunk; `None` if it asks for another chunk of the file.
    skip: Option<usize>,
    until: Instant,
}

impl<B> ClientRequests<B> {
    /// What this servidor knows of its copies of files.
    pub fn mender(&self) -> &Mender {
        &self.files.mending.mender
    }

    /// Continues the checks of an earlier process.
    pub fn resume_mending(&mut self, now: Now, bookmark: Bookmark) {
        self.files.mending.mender = Mender::new(now.instant, bookmark);
    }

    /// Passes an event to the mender.
    pub fn mend(&mut self, now: Now, replica: &Replica, input: Input) {
        let Mending { mender, others, .. } = &mut self.files.mending;
        // Good findings are most of the events, and lead to no verdict.
        others.take_if(|_| !matches!(input, Input::Done(_, Finding::Present | Finding::Good(_))));
        let others = others.get_or_insert_with(|| other_servidores(now, replica));
        let context =
            Context { now: now.instant, chat: replica.chat(), others, coordinates: replica.coordinates() };
        mender.handle(&context, input);
    }

    /// The mender's next output. [`Output::Settled`] goes to [`ClientRequests::chunk_is_settled`].
    pub fn poll_mending(&mut self) -> Option<Output> {
        self.files.mending.mender.poll_output()
    }

    pub(super) fn hold_download(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        chunk: ChunkId,
        skip: Option<usize>,
    ) {
        self.files.mending.downloads.push(HeldDownload { token, chunk, skip, until: now.instant + PATIENCE });
        self.mend(now, replica, Input::Needed(chunk));
    }

    /// Continues the downloads that wait for a chunk.
    pub fn chunk_is_settled(
        &mut self,
        now: Now,
        replica: &mut Replica,
        chunk: ChunkId,
        outcome: &Outcome,
    ) -> Vec<Outgoing<B>> {
        let held: Vec<_> = self.files.mending.downloads.extract_if(.., |held| held.chunk == chunk).collect();
        held.iter().filter_map(|held| self.release_download(now, replica, held, outcome)).collect()
    }

    /// Answers the downloads that have waited too long, by what was known before.
    pub(in crate::requests) fn give_up_on_mender(
        &mut self,
        now: Now,
        replica: &mut Replica,
    ) -> Vec<Outgoing<B>> {
        let overdue: Vec<_> =
            self.files.mending.downloads.extract_if(.., |held| held.until <= now.instant).collect();
        let answers = overdue.iter().filter_map(|held| {
            let outcome = if self.mender().is_lost(held.chunk) { Outcome::Lost } else { Outcome::Elsewhere };
            self.release_download(now, replica, held, &outcome)
        });
        answers.collect()
    }

    fn release_download(
        &mut self,
        now: Now,
        replica: &mut Replica,
        &HeldDownload { token, chunk, skip, .. }: &HeldDownload,
        outcome: &Outcome,
    ) -> Option<Outgoing<B>> {
        self.after_read(now, replica, token, |requests, replica| match (outcome, skip) {
            _ if !replica.chat().has_chunk(chunk) => {
                requests.answer(now, replica, token, Err(Refusal::NoSuchFile.into()))
            }
            (Outcome::Lost, _) => requests.answer(now, replica, token, Err(Refusal::FileLost.into())),
            (Outcome::Whole(Blob(bytes)), Some(skip)) => {
                requests.send_part(now, replica, token, bytes.get(skip..))
            }
            (Outcome::Whole(_), None) => requests.readable(now, replica, token),
            (Outcome::Elsewhere, _) if replica.chat().is_in_bucket(chunk.file) => {
                requests.fail_for_bucket(now, replica, token)
            }
            (Outcome::Elsewhere, _) => requests.leave_to_others(now, replica, token),
        })
    }

    fn leave_to_others(&mut self, now: Now, replica: &Replica, token: RequestToken) -> Option<Outgoing<B>> {
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        self.metrics.answered(request.service(), "elsewhere");
        self.elsewhere(now, replica, origin, request.service(), false)
    }

    /// Whether a write may skip [`ClientRequests::order_with_files`]: this servidor has applied its files, and doubts none.
    pub(in crate::requests) fn has_files_of(&self, chat: &ChatState, request: &Request) -> bool {
        sent_files(request).into_iter().all(|file| {
            chat.file_progress(file).is_some_and(|(_, is_complete)| is_complete)
                && !self.mender().is_in_doubt(file)
        })
    }

    /// Orders a write, unless it sends an upload of which a part may exist nowhere (P1).
    ///
    /// A chunk can be committed without its bytes, if its only copy vanished before it was replicated.
    pub(in crate::requests) fn order_with_files(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let (chat, request) = (replica.chat(), &self.pending.get(&token)?.request);
        let author = request.author.as_ref().and_then(|author| chat.id_of(NameKind::User, author));
        let mut files = sent_files(request);
        // A retry finds its files sent, and gets its first answer from the log.
        files.retain(|file| author.is_some_and(|author| chat.is_ready_upload(author, *file)));
        if files.iter().any(|file| self.mender().lost_chunk(*file).is_some()) {
            self.answer(now, replica, token, Err(Refusal::FileLost.into()))
        } else if files.iter().any(|file| self.mender().is_in_doubt(*file)) {
            self.leave_to_others(now, replica, token)
        } else {
            self.order(now, replica, token)
        }
    }

    pub(super) fn mark_lost_files(&self, message: &mut PresentMessage) {
        let files = message.files.iter().flat_map(|file| [file.id].into_iter().chain(file.thumbnail));
        message.lost_files = files.filter(|file| self.mender().lost_chunk(*file).is_some()).collect();
    }

    /// Counts the bad files for the status, and returns the result.
    pub(crate) fn review_files(&mut self, chat: &ChatState, unerased: u64) -> &FileHealth {
        let mut health = FileHealth::default();
        health.unerased = unerased;
        for (file, condition) in self.bad_files(chat) {
            match condition {
                Condition::Mending => health.mending += 1,
                Condition::GivenUp => health.given_up += 1,
                Condition::Unmended => health.unmended += 1,
                Condition::Lost => {
                    health.lost += 1;
                    health.lost_files.push(file);
                }
            }
        }
        health.lost_files.truncate(FileHealth::NAMED);
        self.about.files = health;
        &self.about.files
    }

    /// The mender takes a moment to forget a deleted file.
    fn bad_files(&self, chat: &ChatState) -> impl Iterator<Item = (FileId, Condition)> {
        self.mender().conditions().into_iter().filter(|(file, _)| chat.file_progress(*file).is_some())
    }

    /// Does what `papo files` asks for.
    pub(crate) fn asked_about_files(
        &mut self,
        now: Now,
        replica: &mut Replica,
        request: FilesRequest,
    ) -> FilesReport {
        if request.check {
            self.mend(now, replica, Input::CheckAll { bucket: request.check_bucket });
        }
        let mut report = FilesReport::default();
        report.remaining = request.delete;
        report.remaining.retain(|file| replica.chat().file_progress(*file).is_some());
        for &file in &report.remaining {
            if self.mender().lost_chunk(file).is_some() {
                tracing::info!(%file, "an operator deletes a lost file");
                self.submit(now, replica, None, Payload::Files(FileUpkeep::Delete(file)));
            }
        }
        let chat = replica.chat();
        if let Some(first) = request.list_from {
            let lost = self
                .bad_files(chat)
                .filter(|(file, condition)| *file >= first && *condition == Condition::Lost);
            report.lost = lost.filter_map(|(file, _)| chat.describe_lost_file(file)).take(PAGE).collect();
        }
        report.files = chat.file_usage().files;
        report.check = self.mender().check_progress();
        report.health = self.review_files(chat, self.about.files.unerased).clone();
        report
    }
}

/// The other voters, and whoever else is alive. A log that is being copied may not name them yet.
fn other_servidores(now: Now, replica: &Replica) -> Vec<ServerName> {
    let status = replica.status(now);
    let voters = status.voters.into_iter().map(|voter| voter.id.name);
    let alive = status.peers.into_iter().filter(|peer| peer.alive).map(|peer| peer.id.name);
    let mut names: Vec<_> = voters.chain(alive).filter(|name| *name != status.me.name).collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// The files of a new message. Those of an import may be lost.
fn sent_files(request: &Request) -> Vec<FileId> {
    match &request.body {
        Body::Write(Operation::ScheduleMessage(scheduled)) => scheduled.0.files.clone(),
        Body::Write(operation) => operation
            .extensions()
            .into_iter()
            .flat_map(|extensions| &extensions.files)
            .map(|file| file.id)
            .collect(),
        _ => Vec::new(),
    }
}
