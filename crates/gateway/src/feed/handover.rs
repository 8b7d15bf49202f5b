//! Wakes the client's thread and the web server's once for many requests. Each wake-up of another thread is a system call, and on a busy
//! machine it also interrupts the caller.

use std::sync::Arc;

use futures::FutureExt;
use papo_transport::Waker;
use tokio::runtime::Handle;
use tokio::sync::Notify;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::task::yield_now;

/// For how many turns of the web server a request may wait for others.
const TURNS: usize = 4;

/// Runs small jobs on the web server's thread, in order.
#[derive(Clone, Debug)]
pub(crate) struct WebThread(UnboundedSender<Box<dyn FnOnce() + Send>>);

impl WebThread {
    pub(crate) fn start(runtime: &Handle) -> Self {
        let (sender, mut jobs) = unbounded_channel::<Box<dyn FnOnce() + Send>>();
        runtime.spawn(async move {
            while let Some(job) = jobs.recv().await {
                job();
            }
        });
        Self(sender)
    }

    /// The job is dropped if the web server has stopped.
    pub(crate) fn run(&self, job: impl FnOnce() + Send + 'static) {
        let _stopped = self.0.send(Box::new(job));
    }
}

/// Returns a waker that calls `client` once the web server has read the requests that have arrived already.
pub(crate) fn deferred(client: Waker, runtime: &Handle) -> Waker {
    let wanted = Arc::new(Notify::new());
    let waker = Arc::clone(&wanted);
    runtime.spawn(async move {
        loop {
            wanted.notified().await;
            for _ in 0..TURNS {
                yield_now().await;
                if wanted.notified().now_or_never().is_none() {
                    break;
                }
            }
            client.wake();
        }
    });
    Waker::new(move || waker.notify_one())
}
