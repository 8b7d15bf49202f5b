use std::sync::Arc;
use std::time::Duration;

use futures::channel::mpsc::{UnboundedSender, unbounded};
use futures::future::BoxFuture;
use futures::{StreamExt, TryStreamExt};
use object_store::aws::AmazonS3;
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt, RetryConfig};
use tokio::sync::Semaphore;
use tokio::time::timeout;
use tracing::Dispatch;
use tracing::instrument::WithSubscriber;

use crate::encryption::{decrypt, encrypt, object_name};
use crate::settings::{Variables, environment};
use crate::{BucketError, BucketSettings};

/// For a whole operation, with its wait for a turn and its retries.
const TIMEOUT: Duration = Duration::from_secs(10);
/// For one request, so that a dead connection leaves time for another.
const PATIENCE: Duration = Duration::from_secs(6);
/// Each holds a connection, and a copy of its chunk.
const TRANSFERS: usize = 32;
/// Each deletes 20 objects at a time.
const REMOVALS: usize = 2;
/// Far more than any chunk. It protects the memory from an object that somebody has replaced.
const MAX_OBJECT: u64 = 4 << 20;

/// The bucket that holds chunks of files.
///
/// No method blocks. Each `done` is called exactly once, on the bucket's thread, within ten seconds.
#[derive(Debug)]
pub struct Bucket {
    jobs: UnboundedSender<BoxFuture<'static, ()>>,
    store: AmazonS3,
    prefix: Path,
    transfers: Arc<Semaphore>,
    removals: Arc<Semaphore>,
}

impl Bucket {
    /// Returns `None` if the settings name no bucket. The server need not be up: the log says whether it answers.
    pub fn start(settings: &BucketSettings) -> Result<Option<Self>, BucketError> {
        Self::start_with(settings, &environment)
    }

    /// Like [`Bucket::start`], with other variables than the environment's.
    pub fn start_with(settings: &BucketSettings, variable: Variables) -> Result<Option<Self>, BucketError> {
        let Some(address) = settings.files_bucket.clone() else { return Ok(None) };
        let retry = RetryConfig { max_retries: 2, retry_timeout: TIMEOUT, ..Default::default() };
        let store = settings.server.client(&address, variable, PATIENCE, retry)?;
        let (jobs, queue) = unbounded::<BoxFuture<'static, ()>>();
        let work = queue.for_each_concurrent(None, |job| job);
        let runtime =
            tokio::runtime::Builder::new_current_thread().enable_all().max_blocking_threads(4).build();
        runtime
            .and_then(|it| std::thread::Builder::new().name("bucket".into()).spawn(move || it.block_on(work)))
            .map_err(|error| BucketError::Settings(format!("the bucket's thread cannot start: {error}")))?;
        let turns = |count| Arc::new(Semaphore::new(count));
        let prefix = address.path.clone();
        let bucket = Self { jobs, store, prefix, transfers: turns(TRANSFERS), removals: turns(REMOVALS) };
        let mut listing = bucket.store.list(Some(&bucket.path("check")));
        bucket.run(
            &bucket.transfers,
            async move { Ok(listing.try_next().await?) },
            move |result| match result {
                Ok(_) => tracing::info!(bucket = %address, "the bucket for files answers"),
                Err(error) => {
                    tracing::warn!(bucket = %address, %error, "the bucket for files cannot be used");
                }
            },
        );
        Ok(Some(bucket))
    }

    /// Stores `bytes` in `folder`, encrypted under `key`, which must be random and serve no other chunk.
    pub fn put(
        &self,
        folder: String,
        key: [u8; 32],
        bytes: Arc<[u8]>,
        done: impl FnOnce(Result<(), BucketError>) + Send + 'static,
    ) {
        let (store, path) = (self.store.clone(), self.object(folder, &key));
        let put = async move {
            store.put(&path, encrypt(&key, &bytes).into()).await?;
            Ok(())
        };
        self.run(&self.transfers, put, done);
    }

    /// Fetches what was stored in `folder` under `key`.
    pub fn get(
        &self,
        folder: String,
        key: [u8; 32],
        done: impl FnOnce(Result<Vec<u8>, BucketError>) + Send + 'static,
    ) {
        let (store, path) = (self.store.clone(), self.object(folder, &key));
        let get = async move {
            let object = store.get(&path).await?;
            if object.meta.size > MAX_OBJECT {
                return Err(BucketError::Damaged);
            }
            decrypt(&key, object.bytes().await?.into()).ok_or(BucketError::Damaged)
        };
        self.run(&self.transfers, get, done);
    }

    /// Finds out whether that object exists. It fetches one byte, because the answer to HEAD does not tell a missing object from
    /// a missing bucket.
    pub fn look(
        &self,
        folder: String,
        key: [u8; 32],
        done: impl FnOnce(Result<(), BucketError>) + Send + 'static,
    ) {
        let (store, path) = (self.store.clone(), self.object(folder, &key));
        let look = async move {
            store.get_range(&path, 0..1).await?;
            Ok(())
        };
        self.run(&self.transfers, look, done);
    }

    /// Removes every object in `folder`. If time runs out, a second call goes on with what is left.
    pub fn remove(&self, folder: String, done: impl FnOnce(Result<(), BucketError>) + Send + 'static) {
        let (store, path) = (self.store.clone(), self.path(&(folder + "/")));
        assert!(path != self.prefix, "an empty name would mean the whole bucket");
        let remove = async move {
            let objects = store.list(Some(&path)).map_ok(|object| object.location);
            let mut removed = store.delete_stream(objects.boxed());
            while let Some(result) = removed.next().await {
                match result.map_err(BucketError::from) {
                    // Another servidor was faster.
                    Ok(_) | Err(BucketError::NoSuchObject) => {}
                    Err(error) => return Err(error),
                }
            }
            Ok(())
        };
        self.run(&self.removals, remove, done);
    }

    fn path(&self, name: &str) -> Path {
        self.prefix.parts().chain(Path::from(name).parts()).collect()
    }

    fn object(&self, folder: String, key: &[u8; 32]) -> Path {
        self.path(&(folder + "/" + &object_name(key)))
    }

    fn run<T: Send>(
        &self,
        turns: &Arc<Semaphore>,
        work: impl Future<Output = Result<T, BucketError>> + Send + 'static,
        done: impl FnOnce(Result<T, BucketError>) + Send + 'static,
    ) {
        let turns = Arc::clone(turns);
        let in_turn = async move {
            let _turn = turns.acquire().await;
            // `object_store` would log every retry. The caller logs the result, at a limited rate.
            work.with_subscriber(Dispatch::none()).await
        };
        let job = async move {
            let late = |_| Err(BucketError::Unreachable(format!("no answer within {TIMEOUT:?}")));
            done(timeout(TIMEOUT, in_turn).await.unwrap_or_else(late));
        };
        self.jobs.unbounded_send(Box::pin(job)).expect("the bucket's thread runs as long as the bucket");
    }
}

#[cfg(test)]
mod tests;
