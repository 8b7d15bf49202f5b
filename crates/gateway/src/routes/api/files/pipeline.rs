//! Sends the chunks of one upload, several at a time.
//!
//! The chat takes chunks only in order, and a failure may reorder them. So each is kept until it is confirmed. After a failure the
//! chat says what it has, and the rest is sent again.

use std::collections::VecDeque;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt, stream};
use papo_client::operation::UploadChunk;
use papo_client::{Reason, Refusal};
use papo_protocol::FileId;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use tokio::time::{Instant, sleep};

use super::caller::{Caller, pause};
use super::source::{Chunk, Source};
use super::{QUICK, refusals};
use crate::memory::figures::CHUNKS_UP;
use crate::routes::credentials::succeeded;
use crate::routes::refused::Refused;

/// The most chunks in flight, unless they are [`QUICK`].
const WINDOW: usize = 4;
/// How long chunks may fail before the upload does.
const PATIENCE: Duration = Duration::from_secs(20);

/// How much of a file the chat has.
#[derive(Clone, Copy, Debug, Default, serde::Serialize)]
pub(super) struct Progress {
    pub(super) received: u64,
    pub(super) complete: bool,
}

pub(super) struct Pipeline<'a> {
    caller: &'a Caller,
    file: FileId,
    progress: Progress,
    unconfirmed: VecDeque<Chunk>,
    /// The replies to the first of those chunks.
    replies: VecDeque<BoxFuture<'static, Reply>>,
    /// How many may be in flight now. A failure makes it 1, since the chunks behind a refused one are sent in vain.
    window: usize,
    /// When the last chunk was confirmed.
    moved: Instant,
    /// When chunks began to fail.
    failing_since: Option<Instant>,
}

impl<'a> Pipeline<'a> {
    pub(super) fn new(caller: &'a Caller, file: FileId, progress: Progress) -> Self {
        let (unconfirmed, replies, moved) = (VecDeque::new(), VecDeque::new(), Instant::now());
        Self { caller, file, progress, unconfirmed, replies, window: WINDOW, moved, failing_since: None }
    }

    /// Returns when the chat has everything from the source.
    pub(super) async fn run(mut self, source: &mut Source<'_>) -> Result<Progress, Refused> {
        // Unlike the future of `next`, a stream loses nothing when a reply comes first.
        let mut chunks = pin!(stream::try_unfold(source, |source| async move {
            Ok::<_, Refused>(source.next().await?.map(|chunk| (chunk, source)))
        }));
        let mut has_ended = false;
        while !has_ended || !self.unconfirmed.is_empty() {
            self.send();
            let has_room = !has_ended && self.unconfirmed.len() < self.window;
            let first = self.replies.front_mut();
            tokio::select! {
                biased;
                Some(reply) = async { Some(first?.await) } => self.answered(reply).await?,
                chunk = chunks.next(), if has_room => match chunk {
                    Some(chunk) => self.add(chunk?).await?,
                    None => has_ended = true,
                },
            }
        }
        Ok(self.progress)
    }

    /// Queues a chunk. One that an earlier request has stored is only compared, so that two files are never spliced.
    async fn add(&mut self, chunk: Chunk) -> Result<(), Refused> {
        if !self.progress.has(&chunk) {
            self.unconfirmed.push_back(chunk);
        } else if self.caller.read(self.file, chunk.offset).await? != *chunk.bytes {
            return Err(refusals::other_bytes());
        }
        Ok(())
    }

    fn send(&mut self) {
        for chunk in self.unconfirmed.iter().take(self.window).skip(self.replies.len()) {
            let write = UploadChunk::new(self.file, chunk.offset, Arc::clone(&chunk.bytes), chunk.is_last);
            self.replies.push_back(self.caller.send(Request::new(Body::Write(write.into()))).boxed());
        }
    }

    /// Handles the reply to the first chunk.
    async fn answered(&mut self, reply: Reply) -> Result<(), Refused> {
        self.replies.pop_front();
        if let Err(refused) = succeeded(reply) {
            return self.recover(refused).await;
        }
        let chunk = self.unconfirmed.pop_front().expect("each reply has one");
        self.progress =
            Progress { received: chunk.offset + chunk.bytes.len() as u64, complete: chunk.is_last };
        let most = if self.moved.elapsed() < QUICK { CHUNKS_UP } else { WINDOW };
        (self.window, self.moved, self.failing_since) = (most.min(self.window + 1), Instant::now(), None);
        Ok(())
    }

    async fn recover(&mut self, refused: Refused) -> Result<(), Refused> {
        let reason = refused.failure.reason;
        let may_pass = reason.is_worth_a_retry() || reason == Reason::Refused(Refusal::WrongOffset);
        if !may_pass || self.failing_since.get_or_insert_with(Instant::now).elapsed() > PATIENCE {
            return Err(refused);
        }
        while let Some(reply) = self.replies.pop_front() {
            reply.await;
        }
        sleep(pause(&refused.failure)).await;
        let state = self.caller.state(self.file).await?;
        let progress = Progress { received: state.received, complete: state.complete };
        if progress.received > self.progress.received {
            self.failing_since = None;
        }
        (self.progress, self.window) = (progress, 1);
        self.unconfirmed.retain(|chunk| !progress.has(chunk));
        Ok(())
    }
}

impl Progress {
    const fn has(self, chunk: &Chunk) -> bool {
        self.complete || chunk.offset < self.received
    }
}
