//! Sends a long message to many pages, a few hundred at a time.
//!
//! All readers share its text, but the kernel makes a copy for each, and keeps it for a round trip or for as long as the reader stalls.
//! Those copies count as the container's memory. In the pages' leases, they would disconnect pages that have done nothing wrong.

use std::time::Duration;

use tokio::time::timeout;

use crate::memory::Pool;
use crate::memory::figures::UNSENT;

/// How long a copy may wait in the kernel before it counts for its page.
const PATIENCE: Duration = Duration::from_secs(1);

/// Begins `sending` once there is room for its bytes. Returns `None` if the page is slow: the caller must then count them itself.
pub(super) async fn send<F: Future>(copies: &Pool, bytes: usize, sending: F) -> Option<F::Output> {
    // Short messages never wait behind the long ones of stalled pages.
    let _room = match bytes {
        0..=UNSENT => None,
        _ => Some(copies.take(bytes).await),
    };
    timeout(PATIENCE, sending).await.ok()
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use futures::FutureExt;

    use super::*;

    #[tokio::test]
    async fn a_long_message_waits_until_a_stalled_page_gives_up_its_room() {
        let copies = Pool::new(4 * UNSENT);
        let is_sent_at_once = |bytes| send(&copies, bytes, ready(())).now_or_never().is_some();
        let mut stalled = Box::pin(send(&copies, 4 * UNSENT, pending::<()>()));
        assert_eq!((&mut stalled).now_or_never(), None);
        assert!(is_sent_at_once(UNSENT) && !is_sent_at_once(UNSENT + 1));
        assert_eq!(stalled.await, None);
        assert!(is_sent_at_once(9 * UNSENT), "even one that is longer than all the room");
    }
}
