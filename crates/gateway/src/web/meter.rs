//! Counts the bytes of a page's unfinished message. The WebSocket library shows a message only once it is whole, so they are counted
//! where they arrive.

use std::io::{self, IoSlice};
use std::pin::Pin;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;

use super::budget::Lease;
use super::http2::Tables;

/// So much of a message is part of what every page may take.
const FREE: usize = 8 * 1024;
/// A byte is in the buffer of its frame, in that of its message, and in what is parsed from that.
const COPIES: usize = 4;
/// The most bytes of one read. hyper doubles a connection's buffer whenever a read fills it, so this keeps that at 16 KiB.
const READ: usize = 15 * 1024;

/// The count of one connection.
#[derive(Debug, Default)]
pub(super) struct Meter {
    lease: OnceLock<Lease>,
    bytes: AtomicUsize,
    pub(super) tables: Arc<Tables>,
}

impl Meter {
    /// Begins to count, when the connection has become a WebSocket.
    pub(super) fn start(&self, lease: Lease) {
        self.lease.get_or_init(|| lease);
    }

    /// Notes that a message has been handled.
    pub(super) fn reset(&self) {
        if let Some(lease) = self.lease.get().filter(|_| self.bytes.swap(0, Ordering::Relaxed) > FREE) {
            lease.set(0);
        }
    }

    fn count(&self, bytes: usize) {
        let Some(lease) = self.lease.get() else { return };
        let all = self.bytes.fetch_add(bytes, Ordering::Relaxed) + bytes;
        if all > FREE {
            lease.set((all - FREE).saturating_mul(COPIES));
        }
    }
}

/// A connection that tells its meter what it reads.
pub(super) struct Metered {
    pub(super) stream: TcpStream,
    pub(super) meter: Arc<Meter>,
}

impl AsyncRead for Metered {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let mut part = ReadBuf::new(buffer.initialize_unfilled_to(buffer.remaining().min(READ)));
        ready!(Pin::new(&mut self.stream).poll_read(cx, &mut part))?;
        let bytes = part.filled().len();
        buffer.advance(bytes);
        self.meter.count(bytes);
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Metered {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
