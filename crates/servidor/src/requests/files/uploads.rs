//! What happens to an upload and its chunks between their checks and the log.

use std::time::Duration;

use papo_access::recognise;
use papo_chat::replica::{Replica, RequestToken};
use papo_chat::{ChatState, channels, files, usage};
use papo_protocol::clock::Now;
use papo_protocol::log::{Blob, NameKind};
use papo_protocol::operation::UploadChunk;
use papo_protocol::wire::request::Body;
use papo_protocol::{CHUNK_BYTES, FileId, Operation, Refusal};

use crate::bugs::{contain, decoding};
use crate::requests::{ClientRequests, Outgoing, Pending};
use crate::storage::{BucketAction, BucketJob, Purpose};

/// When a chunk that found the queue full should come again.
pub(super) const RETRY_AFTER: Duration = Duration::from_millis(200);

impl<B> ClientRequests<B> {
    /// Orders a write that has passed the checks of all requests. Uploads have more, and their chunks queue up.
    pub(in crate::requests) fn admit(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        match self.pending.get_mut(&token)?.request.body.operation_mut() {
            Some(Operation::StartUpload(_) | Operation::UploadChunk(_)) => {
                self.admit_upload(now, replica, token)
            }
            _ => self.order_with_files(now, replica, token),
        }
    }

    fn admit_upload(&mut self, now: Now, replica: &mut Replica, token: RequestToken) -> Option<Outgoing<B>> {
        let (chat, room) = (replica.chat(), self.storage.own_room(replica.chat()).unwrap_or(u64::MAX));
        let Pending { request, fallback, .. } = self.pending.get_mut(&token)?;
        let author = request.author.as_ref().and_then(|author| channels::id_of(chat, NameKind::User, author));
        let (user, is_restored) = (author.unwrap_or(0), matches!(request.body, Body::Restore(_)));
        let service = request.service();
        let check = || match request.body.operation_mut() {
            Some(Operation::StartUpload(upload)) => {
                upload.in_bucket = self.storage.has_bucket;
                if !is_restored {
                    upload.limits = self.storage.settings.limits();
                    let shared = usage::file_bytes_of_relatives(chat, user);
                    upload.limits.account = upload.limits.account.map(|quota| quota.saturating_sub(shared));
                }
                let is_full = self.transfers.memory.is_some_and(|most| chat.files.file_memory() >= most);
                let memory = if is_full { Err(Refusal::TooManyFiles) } else { Ok(()) };
                (files::check_upload(chat, user, upload, room).and(memory), None)
            }
            Some(Operation::UploadChunk(chunk)) => {
                (files::check_chunk(chat, user, chunk, room).map(drop), Some((chunk.file, chunk.offset)))
            }
            _ => unreachable!("only uploads and chunks come here"),
        };
        let (checked, chunk_of) = contain("check", service, check).unwrap_or((Err(Refusal::Bug), None));
        // A retry must not be refused for what its first attempt has done.
        let is_retry = request.earlier_verdict_of(chat, user, fallback).is_some();
        if let (Ok(()), Some(_)) = (checked, chunk_of)
            && let Some(refused) = self.refuse_beyond_quota(now, replica, token)
        {
            return Some(refused);
        }
        match (checked, chunk_of) {
            _ if is_retry => self.order(now, replica, token),
            (Err(refusal), _) => self.answer(now, replica, token, Err(refusal.into())),
            (Ok(()), None) => self.order(now, replica, token),
            (Ok(()), Some((file, _)))
                if chat.files.is_in_bucket(file) && self.storage.puts.is_stuck(now.instant) =>
            {
                self.fail_for_bucket(now, replica, token)
            }
            (Ok(()), Some(_)) if self.transfers.gate.is_full() => {
                self.turn_away(now, replica, token, RETRY_AFTER)
            }
            (Ok(()), Some((file, _))) if chat.files.is_in_bucket(file) && !self.storage.has_bucket => {
                self.fail_for_bucket(now, replica, token)
            }
            // No quota counts the object of a chunk that the log refuses.
            (Ok(()), Some((file, offset)))
                if chat.files.is_in_bucket(file) && self.transfers.gate.has(file, offset) =>
            {
                self.turn_away(now, replica, token, RETRY_AFTER)
            }
            (Ok(()), Some((file, offset)))
                if chat.files.is_in_bucket(file) && !self.is_next(chat, file, offset) =>
            {
                self.answer(now, replica, token, Err(Refusal::WrongOffset.into()))
            }
            (Ok(()), Some(_)) => {
                self.queue_chunk(now, chat, token);
                None
            }
        }
    }

    fn is_next(&self, chat: &ChatState, file: FileId, offset: u64) -> bool {
        chat.files.file_progress(file).is_some_and(|(received, _)| received == offset)
            || offset
                .checked_sub(CHUNK_BYTES as u64)
                .is_some_and(|before| self.transfers.gate.has(file, before))
    }

    fn queue_chunk(&mut self, now: Now, chat: &ChatState, token: RequestToken) {
        let body = self.pending.get_mut(&token).and_then(|pending| pending.request.body.operation_mut());
        let Some(Operation::UploadChunk(chunk)) = body else { return };
        let UploadChunk { file, offset, data, in_bucket, seal, media, .. } = chunk;
        *media = data.as_ref().filter(|_| *offset == 0).and_then(|Blob(bytes)| {
            let name = chat.files.file_info(*file).unwrap_or_default().name;
            decoding(|| recognise(&name, bytes))?
        });
        // A chunk that a backup lacks gets no object.
        *in_bucket = chat.files.is_in_bucket(*file) && data.is_some();
        if let Some(Blob(bytes)) = data.take_if(|_| *in_bucket) {
            let mut key = [0; 32];
            key.chunks_mut(16).for_each(|half| half.copy_from_slice(&self.submitter.salt().0));
            *seal = blake3::Hash::from_bytes(key).to_hex().as_str().into();
            let (folder, action) = (files::folder_of(chat, *file), BucketAction::Put { key, bytes });
            self.storage.bucket_jobs.push(BucketJob { folder, action, purpose: Purpose::Upload(token) });
            self.storage.puts.begin(now.instant, token, *file);
        }
        self.transfers.gate.add(token, (*file, *offset), !*in_bucket);
    }

    pub(super) fn chunk_is_put(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        is_ok: bool,
    ) -> Option<Outgoing<B>> {
        self.storage.puts.end(now.instant, token, is_ok);
        if !is_ok {
            return self.fail_for_bucket(now, replica, token);
        }
        self.transfers.gate.set_ready(token);
        None
    }

    /// Orders the chunks whose turn it is. Returns the answers to those that meet a bug.
    pub(in crate::requests) fn order_chunks(&mut self, now: Now, replica: &mut Replica) -> Vec<Outgoing<B>> {
        let mut answers = Vec::new();
        self.transfers.gate.retain(now.instant, |token| self.pending.contains_key(&token));
        while let Some(token) = self.transfers.gate.next(now.instant) {
            answers.extend(self.order(now, replica, token));
        }
        answers
    }

    /// Answers a request for which the bucket has failed, or is not set here.
    pub(super) fn fail_for_bucket(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        if !self.storage.has_bucket {
            self.storage
                .bucket_failures
                .happened("bucket", "a file is in a bucket, and --files-bucket is not set");
        }
        let file = self.pending.get(&token)?.request.body.file();
        let is_ended = file.is_some_and(|file| replica.chat().files.file_info(file).is_none());
        let refusal = if is_ended { Refusal::NoSuchFile } else { Refusal::BucketFailed };
        self.answer(now, replica, token, Err(refusal.into()))
    }
}
