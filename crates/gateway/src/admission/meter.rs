//! Keeps what a connection leaves in buffers small, in hyper's and in the kernel's.
//!
//! The kernel takes up to 64 KiB for a reader that has stalled, whatever its limit is, and that counts as the container's memory. So
//! flushing a page's connection waits until the kernel has sent nearly everything. Until then the text counts in the page's lease.

use std::io::{self, ErrorKind, IoSlice};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use tokio::io::{AsyncRead, AsyncWrite, Interest, ReadBuf};
use tokio::net::TcpStream;

use crate::memory::figures::{HTTP_UNSENT, READ, UNSENT};

/// What the requests of one connection share with it.
#[derive(Debug, Default)]
pub(crate) struct Meter {
    is_page: AtomicBool,
    is_bot: AtomicBool,
}

impl Meter {
    /// Begins to count, when the connection has become a WebSocket.
    pub(crate) fn start(&self) {
        self.is_page.store(true, Ordering::Relaxed);
    }

    /// The same, and the kernel resets the connection if the gateway dies. Bolt for Python overlooks an orderly end for a minute.
    pub(crate) fn start_for_bot(&self) {
        self.is_bot.store(true, Ordering::Relaxed);
        self.start();
    }
}

/// A connection with its meter.
pub(crate) struct Metered {
    stream: TcpStream,
    meter: Arc<Meter>,
    /// The bytes written to a page since the kernel was last seen to keep up.
    unchecked: Option<usize>,
}

impl Metered {
    pub(super) fn new(stream: TcpStream, meter: Arc<Meter>) -> Self {
        limit_unsent(&stream, HTTP_UNSENT);
        Self { stream, meter, unchecked: None }
    }

    fn count(&mut self, written: usize) -> usize {
        if self.meter.is_page.load(Ordering::Relaxed) {
            if self.unchecked.is_none() {
                limit_unsent(&self.stream, UNSENT);
                self.reset_on_close(self.meter.is_bot.load(Ordering::Relaxed));
            }
            *self.unchecked.get_or_insert(0) += written;
        }
        written
    }

    fn reset_on_close(&self, resets: bool) {
        let _gone = socket2::SockRef::from(&self.stream).set_linger(resets.then_some(Duration::ZERO));
    }

    /// Asks the kernel, because tokio takes a socket for writable until a write fails.
    fn check_writable(&self) -> io::Result<()> {
        let mut socket = [PollFd::new(&self.stream, PollFlags::OUT)];
        match rustix::io::retry_on_intr(|| poll(&mut socket, Some(&Timespec::default())))? {
            0 => Err(ErrorKind::WouldBlock.into()),
            _ => Ok(()),
        }
    }
}

impl Drop for Metered {
    fn drop(&mut self) {
        // Otherwise the kernel would keep the bytes of a stalled page for minutes.
        if self.unchecked.is_some() {
            self.reset_on_close(self.check_writable().is_err());
        }
    }
}

impl AsyncRead for Metered {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        // This spares zeroing the buffer, which taking a part of it needs.
        if buffer.remaining() <= READ {
            return Pin::new(&mut self.stream).poll_read(cx, buffer);
        }
        let mut part = ReadBuf::new(buffer.initialize_unfilled_to(READ));
        ready!(Pin::new(&mut self.stream).poll_read(cx, &mut part))?;
        let bytes = part.filled().len();
        buffer.advance(bytes);
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Metered {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes).map_ok(|written| self.count(written))
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, slices).map_ok(|written| self.count(written))
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        while self.unchecked > Some(UNSENT) {
            ready!(self.stream.poll_write_ready(cx))?;
            match self.stream.try_io(Interest::WRITABLE, || self.check_writable()) {
                Ok(()) => self.unchecked = Some(0),
                Err(error) if error.kind() == ErrorKind::WouldBlock => {}
                Err(error) => return Poll::Ready(Err(error)),
            }
        }
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

/// Limits what waits in the kernel. That counts as the container's memory, and would make a slow reader look like a stalled one.
#[cfg(target_os = "linux")]
fn limit_unsent(stream: &TcpStream, bytes: usize) {
    let _unsupported = socket2::SockRef::from(stream).set_tcp_notsent_lowat(bytes as u32);
}

#[cfg(not(target_os = "linux"))]
fn limit_unsent(_: &TcpStream, _: usize) {}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use futures::FutureExt;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;
    use tokio::task::unconstrained;

    use super::*;

    #[tokio::test]
    async fn a_flush_notices_a_stalled_page_before_a_write_does_and_ends_when_it_reads() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut page = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let mut server = Metered::new(listener.accept().await.unwrap().0, Arc::default());
        server.meter.start();
        server.stream.writable().await.unwrap();
        let mut written = 0;
        while unconstrained(server.flush()).now_or_never().is_some() {
            let write = unconstrained(server.write(&[0; 2 * UNSENT])).now_or_never();
            written += write.expect("the flush would have waited").unwrap();
            // A write may be partial, and then too short for a check.
            server.unchecked = Some(2 * UNSENT);
        }
        page.read_exact(&mut vec![0; written]).await.unwrap();
        server.flush().await.unwrap();
    }
}
