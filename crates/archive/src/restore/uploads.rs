//! Puts the files of a restored chat into its own folder of a bucket.

use std::collections::BTreeSet;
use std::io;

use papo_bucket::object_store::path::Path;
use papo_bucket::{BlockingBucket, BucketError};
use papo_chat::{ChatState, files};
use papo_protocol::log::{ClusterId, Entry};

use super::disk::failed;
use super::patience::Patience;
use crate::{Error, PARALLEL, in_parallel};

/// The bucket that takes the files of a restored chat.
pub struct FilesBucket {
    bucket: BlockingBucket,
    patience: Patience,
}

impl FilesBucket {
    /// Does not connect yet.
    pub const fn new(bucket: BlockingBucket, patience: Patience) -> Self {
        Self { bucket, patience }
    }

    fn ask<T>(&self, request: impl Fn(&BlockingBucket) -> Result<T, BucketError>) -> Result<T, Error> {
        let answer = self.patience.retry(|| request(&self.bucket).map_err(io::Error::other));
        answer.map_err(|error| failed(format!("--files-bucket: {error}")))
    }
}

pub(super) struct Uploads<'a> {
    to: &'a FilesBucket,
    /// What earlier attempts have uploaded, and this one has not needed so far.
    leftovers: BTreeSet<Path>,
}

impl<'a> Uploads<'a> {
    pub(super) fn begin(to: &'a FilesBucket, history: ClusterId) -> Result<Self, Error> {
        Ok(Self { to, leftovers: to.ask(|bucket| bucket.list(&history.to_string()))? })
    }

    /// Returns whether an earlier attempt has uploaded the chunk of this entry, which then stays in the bucket.
    pub(super) fn reuse(&mut self, chat: &ChatState, entry: &Entry) -> bool {
        let Some(chunk) = entry.chunk() else { return false };
        let object =
            chunk.bucket_key().map(|key| self.to.bucket.object(&files::folder_of(chat, chunk.file), &key));
        object.is_some_and(|object| self.leftovers.remove(&object))
    }

    /// Uploads the chunks of these entries, unless they lack their bytes.
    pub(super) fn put(&self, chat: &ChatState, entries: &[Entry]) -> Result<(), Error> {
        let chunks = entries.iter().filter_map(|entry| {
            let chunk = entry.chunk()?;
            Some((files::folder_of(chat, chunk.file), chunk, entry.bytes()?))
        });
        let results = in_parallel(chunks, |(folder, chunk, bytes)| {
            let key = chunk.bucket_key().ok_or_else(|| failed(format!("file {} has no key", chunk.file)))?;
            self.to.ask(|bucket| bucket.put(&folder, &key, bytes))
        });
        results.into_iter().collect()
    }

    /// The restored chat does not know these objects, and would never erase them.
    pub(super) fn remove_leftovers(self) -> Result<(), Error> {
        for some in Vec::from_iter(self.leftovers).chunks(PARALLEL) {
            let results = in_parallel(some, |object| self.to.ask(|bucket| bucket.remove(object)));
            results.into_iter().collect::<Result<(), _>>()?;
        }
        Ok(())
    }
}
