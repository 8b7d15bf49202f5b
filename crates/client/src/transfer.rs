//! Uploads and downloads files. The functions block, and hold one chunk in memory at a time.
//!
//! They send requests through `call`, which adds the credentials and a new request id, and retries under that id.
//! [`call_until`] does the retries.

use std::io::{self, Read, Write};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::operation::{CancelUpload, StartUpload, UploadChunk};
use papo_protocol::query::{DescribeFile, Download, FileState, QueryReply, Storage, StorageInfo};
use papo_protocol::wire::reply::{Answer, Failure, Reason};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId, Refusal};
use thiserror::Error;

use crate::session::pause;
use crate::{Handle, RequestId};

/// How long the client's thread retries a request by itself. It goes on for at most this long after the caller has given up.
const ROUND: Duration = Duration::from_secs(20);
/// How often a caller that waits is asked whether it gives up.
const POLL: Duration = Duration::from_millis(50);

/// Why a transfer ended early.
#[derive(Debug, Error)]
pub enum TransferError {
    /// The chat refused a request, or did not answer.
    #[error(transparent)]
    Chat(#[from] Failure),
    /// The source could not be read, or the sink could not be written.
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// The cause of an [`io::Error`] if a source does not have the size that was announced.
#[derive(Clone, Copy, Debug, Error)]
#[error("the file changed while it was read")]
pub struct SourceChanged;

impl From<SourceChanged> for io::Error {
    fn from(changed: SourceChanged) -> Self {
        Self::new(io::ErrorKind::InvalidData, changed)
    }
}

/// The chunks of an upload. If the source is shorter or longer than announced, an error takes the place of the last one.
#[derive(Debug)]
pub struct Chunks<R> {
    file: FileId,
    offset: u64,
    size: u64,
    source: R,
}

impl<R: Read> Chunks<R> {
    /// The chunks from `offset`, where `source` stands, to the end of a file of `size` bytes.
    pub const fn new(file: FileId, offset: u64, size: u64, source: R) -> Self {
        Self { file, offset, size, source }
    }

    fn read(&mut self) -> io::Result<UploadChunk> {
        let (offset, length) = (self.offset, (self.size - self.offset).min(CHUNK_BYTES as u64));
        let is_last = offset + length == self.size;
        let mut bytes = Vec::with_capacity(length as usize + 1);
        // One byte more reveals a source that has grown.
        self.source.by_ref().take(length + u64::from(is_last)).read_to_end(&mut bytes)?;
        if bytes.len() as u64 != length {
            return Err(SourceChanged.into());
        }
        self.offset += length;
        Ok(UploadChunk::new(self.file, offset, bytes, is_last))
    }
}

impl<R: Read> Iterator for Chunks<R> {
    type Item = io::Result<UploadChunk>;

    fn next(&mut self) -> Option<Self::Item> {
        (self.offset < self.size).then(|| self.read().inspect_err(|_| self.offset = self.size))
    }
}

/// Uploads `size` bytes, and returns the id for a message or a profile picture.
///
/// # Errors
/// Fails if the chat or the source does. The upload is then cancelled.
pub fn upload(
    call: &mut impl FnMut(Body) -> Result<Answer, Failure>,
    name: &str,
    size: u64,
    source: impl Read,
) -> Result<FileId, TransferError> {
    let started = call(Body::Write(StartUpload::new(name, Some(size)).into()))?;
    let file = match &started {
        Answer::Done(_, done) => done.file,
        _ => None,
    };
    let file = file.ok_or_else(|| unexpected(&started))?;
    let mut chunks = Chunks::new(file, 0, size, source);
    while let Some(chunk) = chunks.next() {
        let stored = chunk.map_err(TransferError::from).and_then(|it| store(call, file, it, chunks.offset));
        stored.inspect_err(|_| cancel(call, file))?;
    }
    Ok(file)
}

/// Stores the chunk that ends at `end`.
fn store(
    call: &mut impl FnMut(Body) -> Result<Answer, Failure>,
    file: FileId,
    chunk: UploadChunk,
    end: u64,
) -> Result<(), TransferError> {
    let Err(failure) = call(Body::Write(chunk.into())) else { return Ok(()) };
    // After a long outage, the chat may have forgotten the request id of an attempt that it stored.
    if failure.reason == Refusal::WrongOffset.into() && describe(call, file, false)?.received == end {
        return Ok(());
    }
    Err(failure.into())
}

/// Cancels an upload that is in no message. If that fails, the upload expires later.
pub fn cancel(call: &mut impl FnMut(Body) -> Result<Answer, Failure>, file: FileId) {
    if let Err(failure) = call(Body::Write(CancelUpload { file }.into())) {
        tracing::debug!(%file, %failure, "the upload was not cancelled");
    }
}

/// Asks for the name, size and link of a file. With `backup`, the request needs an operator's rights instead of a session.
///
/// # Errors
/// Fails if the chat does.
pub fn describe(
    call: &mut impl FnMut(Body) -> Result<Answer, Failure>,
    file: FileId,
    backup: bool,
) -> Result<FileState, TransferError> {
    match call(Body::read(DescribeFile { file, backup }))? {
        Answer::Read(QueryReply::DescribeFile(state)) => Ok(*state),
        other => Err(unexpected(&other)),
    }
}

/// Asks for the limits of files, and how much of them is used.
///
/// # Errors
/// Fails if the chat does.
pub fn storage(call: &mut impl FnMut(Body) -> Result<Answer, Failure>) -> Result<StorageInfo, TransferError> {
    match call(Body::read(Storage {}))? {
        Answer::Read(QueryReply::Storage(storage)) => Ok(*storage),
        other => Err(unexpected(&other)),
    }
}

/// Writes exactly the `size` bytes of a file to `sink`. For `backup`, see [`describe`].
///
/// # Errors
/// Fails if the chat or the sink does, or if the file has another size.
pub fn download(
    call: &mut impl FnMut(Body) -> Result<Answer, Failure>,
    file: FileId,
    size: u64,
    backup: bool,
    mut sink: impl Write,
) -> Result<(), TransferError> {
    let mut offset = 0;
    while offset < size {
        let part = match call(Body::read(Download { file, offset, backup }))? {
            Answer::Read(QueryReply::Download(part)) => part,
            other => return Err(unexpected(&other)),
        };
        offset += part.data.len() as u64;
        if part.data.is_empty() || offset > size {
            return Err(Failure::new(None, Refusal::IncompleteFile.into()).into());
        }
        sink.write_all(&part.data)?;
    }
    Ok(sink.flush()?)
}

fn unexpected(answer: &Answer) -> TransferError {
    Failure::new(answer.service(), Reason::Other).into()
}

/// Sends a request that has its own credentials, and waits for the answer. It is repeated under one request id, through rate
/// limits and outages, until `give_up` returns true.
///
/// # Errors
/// Returns the refusal. After giving up, it returns the last failure, and the request may still take effect.
pub fn call_until(
    handle: &Handle,
    mut request: Request,
    mut give_up: impl FnMut() -> bool,
) -> Result<Answer, Failure> {
    let service = request.service();
    if service.is_write() {
        request.request_id.get_or_insert_with(|| RequestId::random().to_string());
    }
    let mut failure = Failure::new(service, Reason::Unavailable);
    loop {
        let (sender, replies) = mpsc::channel();
        handle.call(request.clone(), ROUND, move |reply| drop(sender.send(reply)));
        let reply = loop {
            match replies.recv_timeout(POLL) {
                Ok(reply) => break reply,
                Err(RecvTimeoutError::Timeout) if !give_up() => {}
                Err(_) => return Err(failure),
            }
        };
        match reply.answer {
            // The chat was restored from a backup, so the index will not come.
            Err(refused) if refused.reason == Reason::Ahead => request.seen = 0,
            Err(refused) if refused.reason.is_worth_a_retry() => failure = refused,
            answer => return answer,
        }
        let again = Instant::now() + pause(&failure);
        while let Some(left) = again.checked_duration_since(Instant::now()) {
            if give_up() {
                return Err(failure);
            }
            thread::sleep(left.min(POLL));
        }
    }
}

#[cfg(test)]
mod tests;
