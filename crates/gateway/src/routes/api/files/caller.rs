//! Requests about files, in one account's name.

use std::sync::Arc;
use std::time::Duration;

use papo_client::query::{DescribeFile, Download, FileState, QueryReply, Storage, StorageInfo};
use papo_client::{Answer, Failure, Handle, Reason, Refusal};
use papo_protocol::FileId;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use tokio::time::{Instant, sleep};

use crate::feed::people;
use crate::routes::credentials::succeeded;
use crate::routes::refused::Refused;

/// How long the chat's rate limits are waited out. An `<img>` would not repeat its request.
const PATIENCE: Duration = Duration::from_secs(10);
/// How long the reads of an upload are repeated. They wait behind the chunks of all uploads, and behind the copies of slow ones.
const UPLOAD_PATIENCE: Duration = Duration::from_secs(20);
/// The least time before a refused request is repeated.
const PAUSE: Duration = Duration::from_millis(5);
/// The same after the bucket has failed, whose provider may charge for each request.
const BUCKET_PAUSE: Duration = Duration::from_secs(1);

/// A client, and the token or session that it sends.
#[derive(Clone)]
pub(super) struct Caller {
    client: Handle,
    bearer: Arc<str>,
    is_upload: bool,
}

impl Caller {
    pub(super) fn new(client: &Handle, bearer: &str) -> Self {
        Self { client: client.clone(), bearer: bearer.into(), is_upload: false }
    }

    /// Also repeats reads that the chat has not served in time, since giving up would waste all that was uploaded.
    pub(super) fn for_upload(self) -> Self {
        Self { is_upload: true, ..self }
    }

    pub(super) fn bearer(&self) -> &str {
        &self.bearer
    }

    /// Sends a request at once, whether or not its reply is awaited.
    pub(super) fn send(&self, request: Request) -> impl Future<Output = Reply> + use<> {
        people::call(&self.client, Request { session: Some(self.bearer().to_owned()), ..request })
    }

    /// Sends a request until no rate limit refuses it.
    pub(super) async fn ask(&self, request: Request) -> Result<Reply, Refused> {
        let began = Instant::now();
        let patience = |reason| match reason {
            Reason::RateLimited => PATIENCE,
            Reason::Unavailable if self.is_upload && !request.service().is_write() => UPLOAD_PATIENCE,
            _ => Duration::ZERO,
        };
        loop {
            let reply = self.send(request.clone()).await;
            match &reply.answer {
                Err(failure) if began.elapsed() < patience(failure.reason) => {
                    sleep(pause(failure)).await;
                }
                _ => return succeeded(reply),
            }
        }
    }

    /// Returns the reply of `file`.
    pub(super) async fn describe(&self, file: FileId) -> Result<Reply, Refused> {
        self.ask(Request::new(Body::read(DescribeFile { file, backup: false }))).await
    }

    pub(super) async fn state(&self, file: FileId) -> Result<FileState, Refused> {
        match self.describe(file).await?.answer {
            Ok(Answer::Read(QueryReply::DescribeFile(state))) => Ok(*state),
            _ => Err(unexpected()),
        }
    }

    /// Returns the bytes from `offset` to the end of its chunk.
    pub(super) async fn read(&self, file: FileId, offset: u64) -> Result<Vec<u8>, Refused> {
        match self.ask(Request::new(Body::read(Download { file, offset, backup: false }))).await?.answer {
            Ok(Answer::Read(QueryReply::Download(part))) => Ok(part.data),
            _ => Err(unexpected()),
        }
    }

    pub(super) async fn storage(&self) -> Result<StorageInfo, Refused> {
        match self.ask(Request::new(Body::read(Storage {}))).await?.answer {
            Ok(Answer::Read(QueryReply::Storage(storage))) => Ok(*storage),
            _ => Err(unexpected()),
        }
    }
}

/// Whether a download that has begun should wait for the end of this failure.
pub(super) fn may_pass(failure: &Failure) -> bool {
    failure.reason.is_worth_a_retry() || failure.reason == Refusal::BucketFailed.into()
}

/// How long to wait before a failed request is repeated.
pub(super) fn pause(failure: &Failure) -> Duration {
    let least = if failure.reason == Refusal::BucketFailed.into() { BUCKET_PAUSE } else { PAUSE };
    failure.retry_after.unwrap_or_default().clamp(least, PATIENCE)
}

/// The chat's reply does not fit the request.
pub(super) fn unexpected() -> Refused {
    Failure::new(None, Reason::Unavailable).into()
}
