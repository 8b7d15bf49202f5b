//! This gateway's copy of the journal of a stream, and the task that puts it into the message.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, MutexGuard, PoisonError};
use std::time::Duration;

use axum::body::Bytes;
use axum::http::HeaderMap;
use papo_client::Refusal;
use papo_client::operation::JoinStream;
use papo_client::query::{StreamProgress, StreamState, SyncStream};
use papo_protocol::log::Index;
use serde_json::{Value, json};
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep};

use super::{PIECE_BYTES, too_long};
use crate::admission::body;
use crate::random::random;
use crate::routes::slack::arguments::JSON;
use crate::routes::slack::call::{Call, Caller};
use crate::routes::slack::error::Error;
use crate::routes::slack::messages;
use crate::routes::slack::names::Place;
use crate::routes::slack::parts::{ATTEMPTS, Purpose, StoredParts, Writer, is};

/// How often a gateway asks for news and for a turn at writing.
const POLL: Duration = Duration::from_millis(350);
/// How often a call asks while a new coordinator gathers the copies. Another gateway may need some seconds to find that coordinator.
const POLLS_OF_CALL: usize = 20;

/// The error for a stream that has ended, or of which a piece may be lost.
const NOT_OPEN: &str = "message_not_in_streaming_state";

static NO_HEADERS: LazyLock<HeaderMap> = LazyLock::new(HeaderMap::new);

/// A token and a `ts`.
type Key = (String, String);

/// The streams that this gateway takes part in. The coordinator limits their number and size.
#[derive(Default)]
pub(in crate::routes) struct Journals(std::sync::Mutex<HashMap<Key, Arc<Journal>>>);

impl Journals {
    pub(super) fn find(&self, token: &str, ts: &str) -> Option<Arc<Journal>> {
        self.lock().get(&(token.to_owned(), ts.to_owned())).cloned()
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<Key, Arc<Journal>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(super) struct Journal {
    caller: Caller,
    channel: String,
    ts: String,
    target: Index,
    writer: u64,
    /// It is locked during each request, so the coordinator is never told a length that is outdated.
    text: Mutex<String>,
    /// How much of it this gateway has put into the message. It is locked during that.
    written: Mutex<usize>,
}

impl Journal {
    /// Begins a stream whose message shows this first line.
    pub(super) async fn begin(
        caller: &Caller,
        channel: &str,
        ts: &str,
        target: Index,
        line: String,
    ) -> Result<(), Error> {
        // The call may be a retry.
        if state_of(caller, target).await? != StreamState::Gathering {
            return Ok(());
        }
        let journal = Self::keep(caller, channel, ts, target, SyncStream::FIRST_WRITER, line);
        journal.append(String::new()).await
    }

    /// Takes part in a stream that another gateway has begun.
    pub(super) async fn join(
        caller: &Caller,
        channel: &str,
        ts: &str,
        target: Index,
    ) -> Result<Arc<Self>, Error> {
        wait_until_open(|| state_of(caller, target)).await?;
        let writer = u64::from_le_bytes(random());
        caller.submit(JoinStream { target, writer }.into(), None).await?;
        Ok(Self::keep(caller, channel, ts, target, writer, String::new()))
    }

    fn keep(caller: &Caller, channel: &str, ts: &str, target: Index, writer: u64, text: String) -> Arc<Self> {
        let journal = Arc::new(Self {
            caller: caller.clone(),
            channel: channel.to_owned(),
            ts: ts.to_owned(),
            target,
            writer,
            written: Mutex::new(text.len()),
            text: Mutex::new(text),
        });
        let key = (caller.token.clone(), ts.to_owned());
        caller.web.journals.lock().insert(key.clone(), Arc::clone(&journal));
        let kept = Arc::clone(&journal);
        tokio::spawn(async move {
            kept.follow().await;
            kept.close().await;
            kept.caller.web.journals.lock().remove(&key);
        });
        journal
    }

    pub(super) async fn append(&self, line: String) -> Result<(), Error> {
        let request = SyncStream { piece: line, ..SyncStream::default() };
        wait_until_open(|| async { Ok(self.sync(request.clone()).await?.state) }).await
    }

    /// Writes all of it, and ends the stream. Returns the answer for the bot.
    pub(super) async fn finish(&self, place: &Place) -> Result<Value, Error> {
        let mut written = self.written.lock().await;
        let (call, warnings) = self.write(&mut written).await?;
        self.close().await;
        drop(written);
        let mut answer = messages::describe(&call, place, self.target, &self.ts).await;
        if let (Some(keys), Value::Object(warnings)) = (answer.as_object_mut(), warnings) {
            keys.extend(warnings);
        }
        Ok(answer)
    }

    /// If this fails, the stream ends for its pause.
    async fn close(&self) {
        let request = SyncStream { close: true, ..SyncStream::default() };
        let _unconfirmed = self.sync(request).await;
    }

    /// Brings the coordinator and the copy to the same length.
    async fn sync(&self, mut request: SyncStream) -> Result<StreamProgress, Error> {
        let mut text = self.text.lock().await;
        request.target = self.target;
        request.writer = Some(self.writer);
        request.known = text.len();
        if text.contains(&request.piece) {
            request.piece.clear();
        }
        let mut progress = self.caller.ask(request.clone()).await?;
        let mut sent_from = None;
        while progress.state == StreamState::Gathering
            && sent_from < Some(progress.length)
            && let Some(missing) = text.get(progress.length..).filter(|missing| !missing.is_empty())
        {
            sent_from = Some(progress.length);
            let mut refill = request.clone();
            refill.piece.clear();
            refill.wants_turn = false;
            refill.copy_from = progress.length;
            missing[..missing.floor_char_boundary(PIECE_BYTES)].clone_into(&mut refill.copy);
            self.caller.ask(refill).await?;
            progress = self.caller.ask(request.clone()).await?;
        }
        text.push_str(&progress.news);
        Ok(progress)
    }

    /// Takes turns at writing, until the stream has ended or cannot go on. The bot's next call then gets an error.
    async fn follow(&self) {
        let end = Instant::now() + SyncStream::LIFETIME;
        let mut length = 0;
        let mut has_grown_at = Instant::now();
        while Instant::now() < end && has_grown_at.elapsed() < SyncStream::MAX_PAUSE {
            sleep(POLL).await;
            match self.take_turn().await {
                Ok(progress) if progress.state == StreamState::Closed => return,
                Ok(progress) if progress.length > length => {
                    length = progress.length;
                    has_grown_at = Instant::now();
                }
                Err(error) if !error.may_pass() && error.code() != NOT_OPEN => {
                    tracing::info!(target_index = self.target, error = error.code(), "a stream has failed");
                    return;
                }
                _ => {}
            }
        }
    }

    async fn take_turn(&self) -> Result<StreamProgress, Error> {
        let mut written = self.written.lock().await;
        let request = SyncStream { written: *written, wants_turn: true, ..SyncStream::default() };
        let progress = self.sync(request).await?;
        if progress.has_turn {
            Box::pin(self.write(&mut written)).await?;
        }
        Ok(progress)
    }

    /// The message is read before the journal, and edited only if it has not changed since. So no writer can bring back a shorter text.
    ///
    /// Returns the call that stands for the whole message, and its warnings.
    async fn write(&self, written: &mut usize) -> Result<(Call<'static>, Value), Error> {
        let mut attempt = 1;
        loop {
            let stored = StoredParts::read(&self.caller, self.target).await?;
            self.append(String::new()).await?;
            let text = self.text.lock().await.clone();
            let length = text.len();
            let arguments = arguments(&self.caller, text, None).await?;
            let call = Call::parse(self.caller.clone(), &NO_HEADERS, "", arguments, JSON, |_| {
                Some(self.channel.clone())
            })
            .await?;
            let mut writer = Writer::new(&call, Purpose::Stream);
            match writer.rewrite(&stored).await {
                Err(refused) if is(&refused, Refusal::TextChanged) && attempt < ATTEMPTS => attempt += 1,
                Err(refused) => return Err(refused.into()),
                Ok(()) if call.arguments.message.as_ref().is_none_or(|message| message.is_cut) => {
                    return Err(too_long());
                }
                Ok(()) => {
                    *written = length;
                    let warnings = writer.with_warnings(json!({}));
                    return Ok((call, warnings));
                }
            }
        }
    }
}

/// The JSON of the arguments that would post what a journal has come to.
pub(super) async fn arguments(
    caller: &Caller,
    journal: String,
    thread_ts: Option<&str>,
) -> Result<Bytes, Error> {
    let thread_ts = json!(thread_ts);
    let convert = move || {
        let mut arguments = papo_slack::journal::message(&journal);
        arguments["thread_ts"] = thread_ts;
        arguments.to_string()
    };
    Ok(body::parse_in_turn(&caller.web.memory, convert).await?.into())
}

async fn state_of(caller: &Caller, target: Index) -> Result<StreamState, Error> {
    Ok(caller.ask(SyncStream { target, ..SyncStream::default() }).await?.state)
}

async fn wait_until_open<F: Future<Output = Result<StreamState, Error>>>(
    ask: impl Fn() -> F,
) -> Result<(), Error> {
    for _ in 0..POLLS_OF_CALL {
        let state = ask().await?;
        match state {
            StreamState::Open => return Ok(()),
            StreamState::Gathering => sleep(POLL).await,
            _ => break,
        }
    }
    Err(Error::new(
        NOT_OPEN,
        "This message is no open stream. If it was one, its end may be missing: send the whole text with chat.update.",
        "Esta mensagem não é uma transmissão aberta. Se foi, o fim pode faltar: envie o texto todo com chat.update.",
    ))
}
