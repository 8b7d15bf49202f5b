//! Lets a few pages log in and catch up at a time.
//!
//! When a gateway dies, all its pages arrive at the others within a second. If they were served at once, messages would wait behind their
//! reads, and the reads would time out and be repeated.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Semaphore, oneshot};
use tokio::time::timeout;

const AT_A_TIME: usize = 16;
/// A page that has missed much, or reads slowly, goes on without its turn after this time.
const LONGEST_TURN: Duration = Duration::from_millis(500);
/// After this time a page goes on without a turn, so that nobody can keep others out. The pages of a full gateway need 20 s on a slow
/// machine, and a page gives up after a minute of silence.
const LONGEST_WAIT: Duration = Duration::from_secs(45);

#[derive(Debug)]
pub(crate) struct Arrivals(Arc<Semaphore>);

/// Dropping it lets the next page in.
pub(crate) struct Turn {
    _end: oneshot::Sender<()>,
}

impl Arrivals {
    pub(crate) fn new() -> Self {
        Self(Arc::new(Semaphore::new(AT_A_TIME)))
    }

    /// Waits for a turn, in the order of arrival. Returns `None` if that takes too long.
    pub(crate) async fn wait(&self) -> Option<Turn> {
        let permit = timeout(LONGEST_WAIT, Arc::clone(&self.0).acquire_owned()).await.ok()?.ok()?;
        let (end, ended) = oneshot::channel();
        // A task of its own, because that of the page may be stuck in sending.
        tokio::spawn(async move {
            let _late = timeout(LONGEST_TURN, ended).await;
            drop(permit);
        });
        Some(Turn { _end: end })
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn a_page_waits_until_a_turn_ends_or_expires() {
        let arrivals = Arrivals::new();
        let mut turns = join_all((0..AT_A_TIME).map(|_| arrivals.wait())).await;
        assert!(arrivals.wait().now_or_never().is_none());
        turns.pop();
        tokio::task::yield_now().await;
        turns.push(arrivals.wait().now_or_never().expect("a turn has ended"));
        assert!(arrivals.wait().await.is_some(), "the other turns expire");
    }
}
