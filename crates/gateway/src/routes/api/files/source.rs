//! Cuts the body of a request into chunks.

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
use http_body_util::BodyExt;
use papo_protocol::CHUNK_BYTES;
use tokio::time::timeout;

use super::refusals;
use crate::admission::body::Unread;
use crate::memory::{Permit, Pool};
use crate::routes::refused::Refused;

/// A piece of a file, which counts as on its way to the chat until it is dropped.
pub(super) struct Chunk {
    pub(super) offset: u64,
    pub(super) bytes: Arc<[u8]>,
    pub(super) is_last: bool,
    _memory: Permit,
}

/// Where a body lies in its file.
#[derive(Clone, Copy, Debug)]
pub(super) struct Span {
    pub(super) offset: u64,
    /// The size of the file, if it is known. Otherwise the file ends with the body, unless that reaches `limit`.
    pub(super) size: Option<u64>,
    /// The offset that a part may not exceed.
    pub(super) limit: Option<u64>,
}

pub(super) struct Source<'a> {
    /// `None` after its end.
    body: Option<&'a mut Body>,
    /// What is left of the body's last frame.
    rest: Bytes,
    span: Span,
    stall: Duration,
    memory: &'a Pool,
}

impl<'a> Source<'a> {
    pub(super) fn new(body: &'a mut Body, span: Span, stall: Duration, memory: &'a Pool) -> Self {
        Self { body: Some(body), rest: Bytes::new(), span, stall, memory }
    }

    /// The offset after the last chunk.
    pub(super) const fn offset(&self) -> u64 {
        self.span.offset
    }

    /// Returns the next chunk. It takes shared memory only once it has arrived, so a slow client holds none.
    pub(super) async fn next(&mut self) -> Result<Option<Chunk>, Refused> {
        if self.body.is_none() {
            return Ok(None);
        }
        let bytes = self.fill().await?;
        let Span { offset, size, limit } = self.span;
        let (end, is_short) = (offset + bytes.len() as u64, bytes.len() < CHUNK_BYTES);
        if limit.is_some_and(|limit| end > limit) {
            return Err(refusals::part_too_large());
        }
        let is_last = match size {
            Some(_) if bytes.is_empty() => return Ok(None),
            Some(size) if end > size || (is_short && end < size) => {
                return Err(if limit.is_some() {
                    refusals::wrong_length(size)
                } else {
                    refusals::other_length(size)
                });
            }
            Some(size) => end == size,
            None if bytes.is_empty() && limit == Some(end) => return Ok(None),
            None => is_short,
        };
        self.span.offset = end;
        let memory = self.memory.take(1).await;
        Ok(Some(Chunk { offset, bytes: bytes.into(), is_last, _memory: memory }))
    }

    /// Reads a whole chunk, or what is left of the body.
    async fn fill(&mut self) -> Result<Vec<u8>, Refused> {
        let mut bytes = Vec::with_capacity(CHUNK_BYTES);
        loop {
            bytes.extend_from_slice(&self.rest.split_to(self.rest.len().min(CHUNK_BYTES - bytes.len())));
            let Some(body) = self.body.as_mut().filter(|_| bytes.len() < CHUNK_BYTES) else {
                return Ok(bytes);
            };
            match timeout(self.stall, body.frame()).await.map_err(|_| refusals::stalled(self.stall))? {
                Some(frame) => self.rest = frame.map_err(|_| Unread::Broken)?.into_data().unwrap_or_default(),
                None => self.body = None,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;

    use super::*;

    const CHUNK: u64 = CHUNK_BYTES as u64;

    /// Returns the length of each chunk and whether it is the last, or the status of the refusal.
    async fn cut(length: u64, size: Option<u64>, limit: Option<u64>) -> Result<Vec<(u64, bool)>, u16> {
        let sent: Vec<u8> = (0..length).map(|at| (at % 251) as u8).collect();
        let frames: Vec<_> = sent.chunks(100_000).map(|it| Ok::<_, Infallible>(it.to_vec())).collect();
        let (mut body, memory) = (Body::from_stream(futures::stream::iter(frames)), Pool::new(1));
        let mut source = Source::new(&mut body, Span { offset: 0, size, limit }, Duration::MAX, &memory);
        let (mut chunks, mut read) = (Vec::new(), Vec::new());
        while let Some(chunk) = source.next().await.map_err(|refused| refused.status.as_u16())? {
            assert_eq!(chunk.offset, read.len() as u64);
            read.extend_from_slice(&chunk.bytes);
            chunks.push((chunk.bytes.len() as u64, chunk.is_last));
        }
        assert!(read == sent);
        Ok(chunks)
    }

    #[tokio::test]
    async fn only_the_end_of_a_file_is_marked_or_short() {
        let part = Some(2 * CHUNK);
        for (length, size, limit, expected) in [
            (0, Some(0), None, Ok(vec![])),
            (0, None, None, Ok(vec![(0, true)])),
            (CHUNK, Some(CHUNK), None, Ok(vec![(CHUNK, true)])),
            (CHUNK, None, None, Ok(vec![(CHUNK, false), (0, true)])),
            (CHUNK + 1, None, part, Ok(vec![(CHUNK, false), (1, true)])),
            (2 * CHUNK, None, part, Ok(vec![(CHUNK, false), (CHUNK, false)])),
            (CHUNK, Some(9 * CHUNK), part, Ok(vec![(CHUNK, false)])),
            (CHUNK + 1, Some(9 * CHUNK), part, Err(400)),
            (8, Some(7), part, Err(400)),
            (2 * CHUNK + 1, None, part, Err(413)),
        ] {
            assert_eq!(cut(length, size, limit).await, expected, "{length} of {size:?} up to {limit:?}");
        }
    }
}
