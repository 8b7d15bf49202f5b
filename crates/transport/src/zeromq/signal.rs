use std::io::{self, Read, Write};
use std::os::fd::{AsRawFd, RawFd};
use std::os::unix::net::UnixStream;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::waker::Waker;

/// A flag that can be polled. One byte in a socket pair stands for any number of wakes.
pub(super) struct Signal {
    receiver: UnixStream,
    shared: Arc<Shared>,
}

struct Shared {
    woken: AtomicBool,
    sender: UnixStream,
}

impl Signal {
    pub(super) fn new() -> io::Result<Self> {
        let (receiver, sender) = UnixStream::pair()?;
        receiver.set_nonblocking(true)?;
        sender.set_nonblocking(true)?;
        Ok(Self { receiver, shared: Arc::new(Shared { woken: AtomicBool::new(false), sender }) })
    }

    /// Readable after a wake.
    pub(super) fn fd(&self) -> RawFd {
        self.receiver.as_raw_fd()
    }

    pub(super) fn waker(&self) -> Waker {
        let shared = Arc::clone(&self.shared);
        Waker::new(move || shared.wake())
    }

    /// Resets the flag. The byte is read before the flag is cleared. In the other order, a wake in between would set
    /// the flag and lose its byte, and no later wake would be noticed.
    pub(super) fn clear(&self) {
        // The flag lets only one byte in. If the read fails, the next poll reports the byte again.
        let _ = (&self.receiver).read(&mut [0; 16]);
        self.shared.woken.swap(false, Ordering::AcqRel);
    }
}

impl Shared {
    fn wake(&self) {
        if !self.woken.swap(true, Ordering::AcqRel) {
            // Fails only if the net is dropped, or if the pair is full of unread bytes and thus readable anyway.
            let _ = (&self.sender).write(&[1]);
        }
    }
}
