//! Reads a chunk for a client: from the disk, or by its key from the bucket.

use papo_bucket::BucketError;
use papo_chat::replica::{Replica, RequestToken};
use papo_chat::{ChunkAddress, ChunkId, files};
use papo_protocol::Refusal;
use papo_protocol::clock::Now;
use papo_protocol::log::Blob;
use papo_protocol::query::{FilePart, Query, QueryReply};
use papo_protocol::wire::request::Body;

use super::uploads::RETRY_AFTER;
use crate::bucket::is_loss;
use crate::lookup::Chunk;
use crate::requests::{ClientRequests, Outgoing};
use crate::storage::{BucketAction, BucketJob, Purpose};

impl<B> ClientRequests<B> {
    pub(in crate::requests) fn chunk_is_read(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        (at, chunk): (ChunkAddress, Chunk),
    ) -> Option<Outgoing<B>> {
        let ChunkAddress { file, entry, skip } = at;
        // A backup takes what is left of a lost file. Others should learn of the loss before they have a part.
        let is_backup = matches!(&self.pending.get(&token)?.request.body, Body::Read(Query::Download(asked)) if asked.backup);
        if let Some(lost) = self.workers.repair.repairer().lost_chunk(file).filter(|_| !is_backup) {
            self.hold_download(now, replica, token, lost, None);
            return None;
        }
        match chunk {
            _ if replica.chat().files.file_info(file).is_none() => {
                self.answer(now, replica, token, Err(Refusal::NoSuchFile.into()))
            }
            Chunk::Erased => self.answer(now, replica, token, Err(Refusal::NoSuchFile.into())),
            Chunk::Bytes(Blob(bytes)) => self.send_part(now, replica, token, bytes.get(skip..)),
            Chunk::Key(_) if !self.storage.has_bucket || self.storage.gets.is_stuck(now.instant) => {
                self.fail_for_bucket(now, replica, token)
            }
            Chunk::Key(_) if self.storage.gets.is_full() => self.turn_away(now, replica, token, RETRY_AFTER),
            Chunk::Key(key) => {
                let (folder, action) = (files::folder_of(replica.chat(), file), BucketAction::Get { key });
                self.storage.gets.begin(now.instant, token, file);
                self.storage.bucket_jobs.push(BucketJob {
                    folder,
                    action,
                    purpose: Purpose::Download { token, at },
                });
                None
            }
            Chunk::Damaged => {
                self.metrics.damaged_chunks.inc();
                self.hold_download(now, replica, token, ChunkId { file, entry }, Some(skip));
                None
            }
        }
    }

    pub(super) fn chunk_is_got(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        ChunkAddress { file, entry, skip }: ChunkAddress,
        got: Result<Vec<u8>, BucketError>,
    ) -> Option<Outgoing<B>> {
        match got {
            Ok(bytes) => self.send_part(now, replica, token, bytes.get(skip..)),
            Err(error) if is_loss(&error) => {
                self.hold_download(now, replica, token, ChunkId { file, entry }, Some(skip));
                None
            }
            Err(_) => self.fail_for_bucket(now, replica, token),
        }
    }

    pub(super) fn send_part(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        bytes: Option<&[u8]>,
    ) -> Option<Outgoing<B>> {
        let part = FilePart { data: bytes.unwrap_or_default().to_vec() };
        self.answer(now, replica, token, Ok(QueryReply::Download(Box::new(part)).into()))
    }
}
