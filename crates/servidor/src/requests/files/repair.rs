//! The requests that depend on the repair of files: downloads that wait for it, and messages whose files are in doubt.

use papo_chat::repair::{Input, Outcome};
use papo_chat::replica::{Replica, RequestToken};
use papo_chat::{ChatState, ChunkId, channels};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{Blob, NameKind};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{FileId, Operation, Refusal};

use crate::requests::damage::PATIENCE;
use crate::requests::{ClientRequests, Outgoing, Pending};

/// A download that waits for what the repairer finds out about a chunk.
#[derive(Debug)]
pub(super) struct HeldDownload {
    token: RequestToken,
    chunk: ChunkId,
    /// Where its bytes begin in that chunk; `None` if it asks for another chunk of the file.
    skip: Option<usize>,
    until: Instant,
}

impl<B> ClientRequests<B> {
    pub(super) fn hold_download(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        chunk: ChunkId,
        skip: Option<usize>,
    ) {
        self.transfers.held_downloads.push(HeldDownload {
            token,
            chunk,
            skip,
            until: now.instant + PATIENCE,
        });
        self.workers.repair.handle(now, replica, Input::Needed(chunk));
    }

    /// Continues the downloads that wait for a chunk.
    pub fn chunk_is_settled(
        &mut self,
        now: Now,
        replica: &mut Replica,
        chunk: ChunkId,
        outcome: &Outcome,
    ) -> Vec<Outgoing<B>> {
        let held: Vec<_> = self.transfers.held_downloads.extract_if(.., |held| held.chunk == chunk).collect();
        held.iter().filter_map(|held| self.release_download(now, replica, held, outcome)).collect()
    }

    /// Answers the downloads that have waited too long, by what was known before.
    pub(in crate::requests) fn give_up_on_repair(
        &mut self,
        now: Now,
        replica: &mut Replica,
    ) -> Vec<Outgoing<B>> {
        let overdue: Vec<_> =
            self.transfers.held_downloads.extract_if(.., |held| held.until <= now.instant).collect();
        let answers = overdue.iter().filter_map(|held| {
            let outcome = if self.workers.repair.repairer().is_lost(held.chunk) {
                Outcome::Lost
            } else {
                Outcome::Elsewhere
            };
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
            _ if !replica.chat().files.has_chunk(chunk) => {
                requests.answer(now, replica, token, Err(Refusal::NoSuchFile.into()))
            }
            (Outcome::Lost, _) => requests.answer(now, replica, token, Err(Refusal::FileLost.into())),
            (Outcome::Whole(Blob(bytes)), Some(skip)) => {
                requests.send_part(now, replica, token, bytes.get(skip..))
            }
            (Outcome::Whole(_), None) => requests.readable(now, replica, token),
            (Outcome::Elsewhere, _) if replica.chat().files.is_in_bucket(chunk.file) => {
                requests.fail_for_bucket(now, replica, token)
            }
            (Outcome::Elsewhere, _) => requests.leave_to_others(now, replica, token),
        })
    }

    pub(in crate::requests) fn leave_to_others(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        self.metrics.answered(request.service(), "elsewhere");
        self.elsewhere(now, replica, origin, request.service(), false)
    }

    /// Whether a write may skip [`ClientRequests::order_with_files`]: this servidor has applied its files, and doubts none.
    pub(in crate::requests) fn has_files_of(&self, chat: &ChatState, request: &Request) -> bool {
        sent_files(request).into_iter().all(|file| {
            chat.files.file_progress(file).is_some_and(|(_, is_complete)| is_complete)
                && !self.workers.repair.repairer().is_in_doubt(file)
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
        let author = request.author.as_ref().and_then(|author| channels::id_of(chat, NameKind::User, author));
        let mut files = sent_files(request);
        // A retry finds its files sent, and gets its first answer from the log.
        files.retain(|file| author.is_some_and(|author| chat.files.is_ready_upload(author, *file)));
        if files.iter().any(|file| self.workers.repair.repairer().lost_chunk(*file).is_some()) {
            self.answer(now, replica, token, Err(Refusal::FileLost.into()))
        } else if files.iter().any(|file| self.workers.repair.repairer().is_in_doubt(*file)) {
            self.leave_to_others(now, replica, token)
        } else {
            self.order(now, replica, token)
        }
    }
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
