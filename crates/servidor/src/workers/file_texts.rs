//! Makes files searchable: the coordinator reads the first chunk of one, logs its text, and pauses.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_chat::replica::RequestToken;
use papo_chat::{ChatState, files};
use papo_protocol::clock::Instant;
use papo_protocol::log::Blob;
use papo_protocol::operation::NoteFileText;
use papo_protocol::{CHUNK_BYTES, FileId, Operation};

use crate::bugs::decoding;
use crate::lookup::{Chunk, OwnRead};
use crate::storage::{BucketAction, BucketJob, Purpose, Storage};
use crate::submitter::Context;

/// The pause after a file. It leaves the disks to messages when an import or an upgrade brings many files.
const PAUSE: Duration = Duration::from_millis(20);
/// The pause after a failure, and while all files that wait have failed.
const FAILURE_PAUSE: Duration = Duration::from_millis(500);
/// The shortest and the longest time until a file that could not be read is tried again.
const FIRST_RETRY: Duration = Duration::from_secs(2);
const LAST_RETRY: Duration = Duration::from_hours(24);

#[derive(Debug, Default)]
pub(crate) struct FileTexts {
    /// The read or the write that is on its way, and its file.
    step: Option<(RequestToken, FileId)>,
    /// When the next step may begin, or the present one is given up.
    next_step: Option<Instant>,
    /// The files that have failed. A lost one must not hold up the others.
    retries: BTreeMap<FileId, Retry>,
}

#[derive(Debug)]
struct Retry {
    first_failure: Instant,
    due: Instant,
}

impl FileTexts {
    pub(crate) const fn next_step(&self) -> Option<Instant> {
        self.next_step
    }

    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>, storage: &mut Storage) {
        let chat = cx.replica.chat();
        if self.next_step.is_some_and(|next_step| cx.now.instant < next_step) {
            return;
        }
        if let Some((overdue, _)) = self.step {
            return self.end_step(cx.now.instant, overdue, false);
        }
        if !cx.replica.coordinates() || chat.files.files_awaiting_text().next().is_none() {
            *self = Self::default();
            return;
        }
        self.next_step = Some(cx.now.instant + FAILURE_PAUSE);
        let is_due = |file| self.retries.get(&file).is_none_or(|retry| retry.due <= cx.now.instant);
        let next = chat.files.files_awaiting_text().find(|chunk| is_due(chunk.file));
        if let Some(chunk) = next.filter(|_| has_room_for_text(chat, storage)) {
            self.step = Some((cx.read(OwnRead::FileText(chunk.entry)), chunk.file));
            self.next_step = Some(cx.deadline());
        }
    }

    pub(super) fn found(
        &mut self,
        cx: &mut Context<'_>,
        storage: &mut Storage,
        token: RequestToken,
        chunk: Chunk,
    ) {
        let Some(file) = self.file_of(token) else { return };
        match chunk {
            Chunk::Bytes(Blob(bytes)) => self.log_text(cx, token, &bytes),
            Chunk::Key(key) if storage.has_bucket => {
                let (folder, action) = (files::folder_of(cx.replica.chat(), file), BucketAction::Get { key });
                storage.bucket_jobs.push(BucketJob { folder, action, purpose: Purpose::Text(token) });
            }
            Chunk::Key(_) | Chunk::Erased | Chunk::Damaged => {
                self.end_step(cx.now.instant, token, false);
            }
        }
    }

    /// Takes the first chunk from the bucket, or `None` if that has failed.
    pub(crate) fn got(&mut self, cx: &mut Context<'_>, token: RequestToken, bytes: Option<Vec<u8>>) {
        match bytes {
            Some(bytes) => self.log_text(cx, token, &bytes),
            None => self.end_step(cx.now.instant, token, false),
        }
    }

    fn log_text(&mut self, cx: &mut Context<'_>, token: RequestToken, bytes: &[u8]) {
        let Some(file) = self.file_of(token) else { return };
        // A file that has ended meanwhile must not reach the disks again.
        if cx.replica.chat().files.file_info(file).is_none() {
            return self.end_step(cx.now.instant, token, true);
        }
        let text = decoding(|| super::plain_text::decode(bytes, NoteFileText::FILE_BYTES)).flatten();
        let note = Operation::from(NoteFileText::new(file, &text.unwrap_or_default()));
        let write = cx.write(None, note);
        self.step = Some((write, file));
    }

    /// Ends the step of this token. Other tokens are ignored.
    pub(super) fn end_step(&mut self, now: Instant, token: RequestToken, is_done: bool) {
        let Some((_, file)) = self.step.take_if(|(step, _)| *step == token) else { return };
        if is_done {
            self.retries.remove(&file);
            self.next_step = Some(now + PAUSE);
        } else {
            let retry = self.retries.entry(file).or_insert(Retry { first_failure: now, due: now });
            retry.due = now + now.duration_since(retry.first_failure).clamp(FIRST_RETRY, LAST_RETRY);
            self.next_step = Some(now + FAILURE_PAUSE);
        }
    }

    fn file_of(&self, token: RequestToken) -> Option<FileId> {
        self.step.filter(|(step, _)| *step == token).map(|(_, file)| file)
    }
}

/// Like files, their texts must not take the room that is reserved for messages.
fn has_room_for_text(chat: &ChatState, storage: &mut Storage) -> bool {
    let room = storage.own_room(chat).unwrap_or(u64::MAX).min(files::room(chat));
    room >= chat.files.file_usage().written + CHUNK_BYTES as u64
}
