//! Makes files searchable: the coordinator reads the first chunk of one, logs its text, and pauses.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_core::chat::operation::NoteFileText;
use papo_core::chat::{CHUNK_BYTES, ChatState, FileId, Operation};
use papo_core::clock::{Instant, Now};
use papo_core::log::Blob;
use papo_core::replica::{Replica, RequestToken};

use super::{BucketAction, BucketJob, Chunk, Purpose, plain_text};
use crate::bugs::decoding;
use crate::requests::ClientRequests;
use crate::requests::direct::PATIENCE;
use crate::requests::lookup::{Lookup, Read};

/// The pause after a file. It leaves the disks to messages when an import or an upgrade brings many files.
const PAUSE: Duration = Duration::from_millis(20);
/// The pause after a failure, and while all files that wait have failed.
const FAILURE_PAUSE: Duration = Duration::from_millis(500);
/// The shortest and the longest time until a file that could not be read is tried again.
const FIRST_RETRY: Duration = Duration::from_secs(2);
const LAST_RETRY: Duration = Duration::from_hours(24);

#[derive(Debug, Default)]
pub(super) struct FileTexts {
    /// The read or the write that is on its way, and its file.
    step: Option<(RequestToken, FileId)>,
    /// When the next step may begin, or the present one is given up.
    pub(super) next_step: Option<Instant>,
    /// The files that have failed. A lost one must not hold up the others.
    retries: BTreeMap<FileId, Retry>,
}

#[derive(Debug)]
struct Retry {
    first_failure: Instant,
    due: Instant,
}

impl FileTexts {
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

impl<B> ClientRequests<B> {
    pub(super) fn keep_up_file_texts(&mut self, now: Now, replica: &Replica) {
        let (texts, chat) = (&mut self.files.texts, replica.chat());
        if texts.next_step.is_some_and(|next_step| now.instant < next_step) {
            return;
        }
        if let Some((overdue, _)) = texts.step {
            return texts.end_step(now.instant, overdue, false);
        }
        if !replica.coordinates() || chat.files_awaiting_text().next().is_none() {
            *texts = FileTexts::default();
            return;
        }
        texts.next_step = Some(now.instant + FAILURE_PAUSE);
        let is_due = |file| texts.retries.get(&file).is_none_or(|retry| retry.due <= now.instant);
        let next = chat.files_awaiting_text().find(|chunk| is_due(chunk.file));
        if let Some(chunk) = next.filter(|_| self.has_room_for_text(chat)) {
            let (token, deadline) = (self.token(), now.instant + PATIENCE);
            self.files.texts.step = Some((token, chunk.file));
            self.files.texts.next_step = Some(deadline);
            self.reads.add(deadline, Lookup { token, read: Read::FileText(chunk.entry) });
        }
    }

    /// Like files, their texts must not take the room that is reserved for messages.
    fn has_room_for_text(&mut self, chat: &ChatState) -> bool {
        let room = self.own_room(chat).unwrap_or(u64::MAX).min(chat.room());
        room >= chat.file_usage().written + CHUNK_BYTES as u64
    }

    pub(in crate::requests) fn first_chunk_is_read(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        chunk: Chunk,
    ) {
        let Some(file) = self.files.texts.file_of(token) else { return };
        match chunk {
            Chunk::Bytes(Blob(bytes)) => self.log_file_text(now, replica, token, &bytes),
            Chunk::Key(key) if self.files.has_bucket => {
                let (folder, action) = (replica.chat().folder_of(file), BucketAction::Get { key });
                self.files.bucket_jobs.push(BucketJob { folder, action, purpose: Purpose::Text(token) });
            }
            Chunk::Key(_) | Chunk::Erased | Chunk::Damaged => {
                self.files.texts.end_step(now.instant, token, false);
            }
        }
    }

    pub(super) fn log_file_text(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        bytes: &[u8],
    ) {
        let Some(file) = self.files.texts.file_of(token) else { return };
        // A file that has ended meanwhile must not reach the disks again.
        if replica.chat().file_info(file).is_none() {
            return self.files.texts.end_step(now.instant, token, true);
        }
        let text = decoding(|| plain_text::decode(bytes, NoteFileText::FILE_BYTES)).flatten();
        let note = Operation::from(NoteFileText::new(file, &text.unwrap_or_default()));
        let write = self.submit(now, replica, None, note.into());
        self.files.texts.step = Some((write, file));
    }
}
