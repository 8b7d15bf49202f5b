//! Reads a chunk for a client: from the disk, or by its key from the bucket.

use papo_bucket::BucketError;
use papo_core::chat::query::{FilePart, Query, QueryReply};
use papo_core::chat::views::Tables;
use papo_core::chat::{ChunkAddress, ChunkId, Refusal};
use papo_core::clock::Now;
use papo_core::log::{Blob, Index};
use papo_core::replica::{Replica, RequestToken};
use papo_wire::request::Body;

use super::uploads::RETRY_AFTER;
use super::{BucketAction, BucketJob, Purpose};
use crate::bucket::is_loss;
use crate::requests::{ClientRequests, Outgoing};

/// What the disk has of a chunk.
pub(in crate::requests) enum Chunk {
    Bytes(Blob),
    /// The key of its object in the bucket.
    Key([u8; 32]),
    Erased,
    Damaged,
}

/// Omits the key.
impl std::fmt::Debug for Chunk {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Chunk(..)")
    }
}

pub(in crate::requests) fn read_chunk(tables: &dyn Tables, index: Index) -> Chunk {
    let Some(entry) = tables.entry(index) else { return Chunk::Damaged };
    let found = match entry.chunk().filter(|chunk| chunk.seal.as_str().is_some()) {
        None => Some(Chunk::Erased),
        Some(chunk) if chunk.in_bucket => chunk.bucket_key().map(Chunk::Key),
        Some(_) => tables.bytes(&entry).map(Chunk::Bytes),
    };
    found.unwrap_or(Chunk::Damaged)
}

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
        if let Some(lost) = self.mender().lost_chunk(file).filter(|_| !is_backup) {
            self.hold_download(now, replica, token, lost, None);
            return None;
        }
        match chunk {
            _ if replica.chat().file_info(file).is_none() => {
                self.answer(now, replica, token, Err(Refusal::NoSuchFile.into()))
            }
            Chunk::Erased => self.answer(now, replica, token, Err(Refusal::NoSuchFile.into())),
            Chunk::Bytes(Blob(bytes)) => self.send_part(now, replica, token, bytes.get(skip..)),
            Chunk::Key(_) if !self.files.has_bucket || self.files.gets.is_stuck(now.instant) => {
                self.fail_for_bucket(now, replica, token)
            }
            Chunk::Key(_) if self.files.gets.is_full() => self.turn_away(now, replica, token, RETRY_AFTER),
            Chunk::Key(key) => {
                let (folder, action) = (replica.chat().folder_of(file), BucketAction::Get { key });
                self.files.gets.begin(now.instant, token, file);
                self.files.bucket_jobs.push(BucketJob {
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
