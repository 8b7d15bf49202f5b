//! Fetches the chunks of one download, as fast as its client takes them.
//!
//! All downloads share the memory for a few chunks. A client gets small copies. If it is slow while others wait for memory, its
//! chunk is dropped, and the rest is fetched again later.

use std::collections::VecDeque;
use std::ops::Range;
use std::pin::pin;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::Version;
use axum_server::ConnectionShutdown;
use futures::{StreamExt, stream};
use papo_protocol::{CHUNK_BYTES, FileId};
use tokio::sync::mpsc::{Permit, Sender, channel};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout_at};

use super::caller::{Caller, may_pass, pause, unexpected};
use super::{QUICK, Transfer};
use crate::memory::{self, Pool};
use crate::routes::refused::Refused;

/// The bytes that a client gets at a time.
pub(super) const FRAME: usize = 32 * 1024;
/// How long a download keeps a chunk although others wait.
const LEASE: Duration = Duration::from_millis(100);
/// The most chunks that one download fetches beyond the one that it sends.
const AHEAD: usize = 8;
/// The largest download that counts as a preview.
const PREVIEW_BYTES: u64 = 1024 * 1024;

type Fetch = JoinHandle<(Result<Vec<u8>, Refused>, memory::Permit)>;

struct Pump {
    caller: Caller,
    file: FileId,
    /// What is left to send.
    range: Range<u64>,
    memory: Pool,
    frames: Sender<Bytes>,
    stall: Duration,
    /// When the client last took a frame.
    moved: Instant,
    /// To close if the client stalls. That of HTTP/2 has other streams, so only this one is reset, once the client reads again.
    connection: Option<ConnectionShutdown>,
}

/// Returns the bytes in `range`. Waits for the first, so that a chat that cannot give any causes a status, not a broken body.
pub(super) async fn start(transfer: &Transfer<'_>, file: FileId, range: Range<u64>) -> Result<Body, Refused> {
    let Transfer { transfers, memory, head, caller, .. } = transfer;
    // The buffers of a slow reader hide its progress for a long time.
    let stall = 2 * transfers.stall;
    let length = range.end - range.start;
    let places = if length <= PREVIEW_BYTES { &memory.previews } else { &memory.downloads };
    let place = transfer.take_place(places, stall).await?;
    let (frames, mut receiver) = channel(1);
    let pump = Pump {
        caller: caller.clone(),
        file,
        range,
        memory: memory.chunks_down.clone(),
        frames,
        stall,
        moved: Instant::now(),
        connection: head.extensions.get().filter(|_| head.version < Version::HTTP_2).cloned(),
    };
    let pump = tokio::spawn(pump.run());
    let Some(first) = receiver.recv().await else {
        return Err(pump.await.ok().and_then(Result::err).unwrap_or_else(unexpected));
    };
    let left = length - first.len() as u64;
    let rest = stream::try_unfold((receiver, left, place), |(mut receiver, left, place)| async move {
        if left == 0 {
            return Ok::<_, &str>(None);
        }
        let frame = receiver.recv().await.ok_or("the download has ended early")?;
        let left = left - frame.len() as u64;
        Ok(Some((frame, (receiver, left, place))))
    });
    Ok(Body::from_stream(stream::iter([Ok(first)]).chain(rest)))
}

impl Pump {
    /// Ends when everything is sent, or the client has gone or stalled.
    async fn run(mut self) -> Result<(), Refused> {
        let (mut ahead, mut window, first) = (VecDeque::new(), 0, self.range.start);
        while !self.range.is_empty() {
            let began = Instant::now();
            let fetch = match ahead.pop_front() {
                Some(fetch) => fetch,
                None if self.room().await.is_none() => break,
                None => self.fetch(self.range.start, self.memory.take(1).await),
            };
            // Only a client that waits for the chat gains from more chunks.
            window = AHEAD.min(window + usize::from(!fetch.is_finished()));
            let (bytes, _memory) = fetch.await.map_err(|_| unexpected())?;
            let mut bytes = match bytes {
                // Once the status is sent, a failure could only break the file off. So the download waits for the chat.
                Err(Refused { failure, .. })
                    if may_pass(&failure)
                        && self.range.start > first
                        && self.moved.elapsed() < self.stall =>
                {
                    (ahead, window) = (VecDeque::new(), 0);
                    sleep(pause(&failure)).await;
                    continue;
                }
                bytes => bytes?,
            };
            if bytes.is_empty() {
                return Err(unexpected());
            }
            bytes.truncate(usize::try_from(self.range.end - self.range.start).unwrap_or(usize::MAX));
            let end = self.range.start + bytes.len() as u64;
            self.fetch_ahead(&mut ahead, end, window);
            self.send(&bytes, &mut ahead).await;
            if began.elapsed() >= QUICK {
                window = 1;
            }
            if self.range.start < end {
                ahead.clear();
            }
        }
        Ok(())
    }

    /// Keeps `window` chunks from `start` on their way, as long as that leaves half of the memory to others.
    fn fetch_ahead(&self, ahead: &mut VecDeque<Fetch>, start: u64, window: usize) {
        for offset in (start..self.range.end).step_by(CHUNK_BYTES).take(window).skip(ahead.len()) {
            let Some(memory) = self.memory.try_take(1).filter(|_| !self.memory.is_scarce()) else { break };
            ahead.push_back(self.fetch(offset, memory));
        }
    }

    /// The task holds the memory until the reply has arrived, even if nobody wants that any more.
    fn fetch(&self, offset: u64, memory: memory::Permit) -> Fetch {
        let (caller, file) = (self.caller.clone(), self.file);
        tokio::spawn(async move { (caller.read(file, offset).await, memory) })
    }

    /// Passes bytes to the client, until others need their memory.
    async fn send(&mut self, bytes: &[u8], ahead: &mut VecDeque<Fetch>) {
        let memory = self.memory.clone();
        let mut needed = pin!(async {
            sleep(LEASE).await;
            // A few paused videos would otherwise keep all other downloads from fetching ahead.
            ahead.truncate(1);
            while !memory.is_full() {
                sleep(LEASE).await;
            }
        });
        for frame in bytes.chunks(FRAME) {
            tokio::select! {
                biased;
                room = self.room() => match room {
                    Some(room) => room.send(Bytes::copy_from_slice(frame)),
                    None => return,
                },
                () = &mut needed => return,
            }
            self.range.start += frame.len() as u64;
            self.moved = Instant::now();
        }
    }

    /// Waits until the client takes another frame. Returns `None` if it has gone or stalled.
    async fn room(&self) -> Option<Permit<'_, Bytes>> {
        let room = timeout_at(self.moved + self.stall, self.frames.reserve()).await;
        if let (Err(_), Some(connection)) = (&room, &self.connection) {
            connection.shutdown();
        }
        room.ok()?.ok()
    }
}
