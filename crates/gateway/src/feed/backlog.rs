//! The events that a connection has yet to send, its open requests, and their bytes. One short request can bring half a megabyte.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Poll, Waker};
use std::time::{Duration, Instant};

use papo_client::{Event, RequestId, Shown, Signal};
use tokio::sync::OwnedSemaphorePermit;

/// So much is part of what every connection may take.
const FREE: usize = 1024;
/// The most bytes in the queue. A client that falls behind further is disconnected, and fetches the rest when it reconnects.
const MOST: usize = 2 * 1024 * 1024;
/// The same while memory is scarce. The queue then ends with positions, so that the client does not begin at the same place again.
const MOST_IF_SCARCE: usize = 64 * 1024;
/// The bytes of open requests at which a connection is not read further.
const MOST_OPEN: usize = 1024 * 1024;
/// A connection that has been behind for this long will be the last to hold its records, so they do not count as shared.
const SLOW: Duration = Duration::from_secs(3);

/// The queue of one connection. Unlike a channel, it has no buffer while it is empty.
#[derive(Default)]
pub(crate) struct Backlog(Mutex<State>);

#[derive(Default)]
struct State {
    queue: VecDeque<Entry>,
    /// The sizes of the queued events.
    queued: usize,
    open: Vec<OpenRequest>,
    /// The shares of the queued events, the open requests, and all that is [`Held`].
    counted: usize,
    behind_since: Option<Instant>,
    has_overflowed: bool,
    is_scarce: bool,
    reader: Option<Waker>,
    watcher: Option<Box<dyn Fn(usize) -> bool + Send>>,
}

/// It ends when its answer is queued, so a slow reader keeps no permit.
struct OpenRequest {
    id: RequestId,
    bytes: usize,
    _permit: Option<OwnedSemaphorePermit>,
}

struct Entry {
    event: Queued,
    size: usize,
    /// This connection's part of the size.
    share: usize,
}

/// A message may wait in thousands of queues, and is far smaller than the largest event.
enum Queued {
    Message(Shown),
    Other(Box<Event>),
}

impl std::fmt::Debug for Backlog {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Backlog").field(&self.lock().counted).finish()
    }
}

/// The bytes of an event that has left the queue. They count until this is dropped.
#[derive(Debug)]
pub(crate) struct Held(Arc<Backlog>, usize);

impl Backlog {
    /// From now on, tells `watcher` how far the count is beyond what is free. It answers whether memory is scarce.
    pub(crate) fn watch(&self, watcher: impl Fn(usize) -> bool + Send + 'static) {
        self.lock().watcher = Some(Box::new(watcher));
    }

    /// Queues an event of `size` bytes. Returns how many of them count and the task to wake, or `None` if the queue has overflowed.
    pub(crate) fn push(&self, event: Event, size: usize, now: Instant) -> Option<(usize, Option<Waker>)> {
        let mut state = self.lock();
        state.has_overflowed |= state.queued > MOST;
        if state.has_overflowed {
            let bytes = state.open.drain(..).map(|open| open.bytes).sum();
            state.recount(bytes, 0);
            return None;
        }
        match event {
            Event::Signal(Signal::Typing { .. }) if state.is_scarce => return Some((0, None)),
            Event::Progress(_) if state.is_scarce => state.has_overflowed = state.queued > MOST_IF_SCARCE,
            _ => {}
        }
        if let Event::Answered(answered) = &event
            && let Some(place) = state.open.iter().position(|open| open.id == answered.request)
        {
            let bytes = state.open.remove(place).bytes;
            state.open.shrink_to_fit();
            state.recount(bytes, 0);
        }
        let is_slow = now.duration_since(*state.behind_since.get_or_insert(now)) >= SLOW;
        let (holders, event) = match event {
            Event::Message(shown) => (Arc::strong_count(&shown.record), Queued::Message(shown)),
            other => (1, Queued::Other(Box::new(other))),
        };
        // Half of the queue's buffer may be unused.
        let share = 2 * size_of::<Entry>() + if is_slow { size } else { size / holders };
        state.queue.push_back(Entry { event, size, share });
        state.queued += size;
        state.recount(0, share);
        Some((share, state.reader.take()))
    }

    /// Waits for the next event. Returns `None` after the last one before an overflow.
    pub(crate) fn next(self: &Arc<Self>) -> impl Future<Output = Option<(Event, Held)>> {
        poll_fn(|context| {
            let mut state = self.lock();
            let Some(Entry { event, size, share }) = state.queue.pop_front() else {
                state.reader = Some(context.waker().clone());
                return if state.has_overflowed { Poll::Ready(None) } else { Poll::Pending };
            };
            state.queued -= size;
            if state.queue.is_empty() {
                (state.queue, state.behind_since) = Default::default();
            }
            let event = match event {
                Queued::Message(shown) => Event::Message(shown),
                Queued::Other(event) => *event,
            };
            Poll::Ready(Some((event, Held(Arc::clone(self), share))))
        })
    }

    /// Counts the bytes of a request, and keeps a permit, until its answer arrives. Call it before sending the request.
    pub(crate) fn await_answer(&self, id: RequestId, bytes: usize, permit: Option<OwnedSemaphorePermit>) {
        let mut state = self.lock();
        if !state.has_overflowed {
            state.open.push(OpenRequest { id, bytes, _permit: permit });
            state.recount(0, bytes);
        }
    }

    /// Whether there is room for a further request.
    pub(crate) fn may_ask(&self) -> bool {
        self.lock().open.iter().map(|open| open.bytes).sum::<usize>() < MOST_OPEN
    }

    /// Counts bytes that are being sent.
    pub(crate) fn hold(self: &Arc<Self>, bytes: usize) -> Held {
        self.lock().recount(0, bytes);
        Held(Arc::clone(self), bytes)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn recount(&mut self, less: usize, more: usize) {
        let before = self.counted;
        self.counted = before + more - less;
        if let Some(watcher) = self.watcher.as_ref().filter(|_| before.max(self.counted) > FREE) {
            self.is_scarce = watcher(self.counted.saturating_sub(FREE)) && self.counted > FREE;
        }
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        self.0.lock().recount(self.1, 0);
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use papo_client::{Answer, Answered, RequestOutcome, Service};
    use tokio::sync::Semaphore;

    use super::*;

    #[test]
    fn a_request_counts_until_its_answer_arrives_even_if_nobody_reads_that() {
        let (backlog, permits) = (Backlog::default(), Arc::new(Semaphore::new(1)));
        backlog.await_answer("a".into(), MOST_OPEN, Arc::clone(&permits).try_acquire_owned().ok());
        for (id, has_ended) in [("b", false), ("a", true)] {
            let outcome = RequestOutcome::Stored(Answer::Users(Vec::new()));
            let answered =
                Answered { request: id.into(), service: Service::STATUS, seen: 0, index: 0, outcome };
            backlog.push(Event::Answered(answered), 0, Instant::now());
            assert_eq!([backlog.may_ask(), permits.available_permits() == 1], [has_ended; 2]);
            assert_eq!(backlog.lock().counted < MOST_OPEN, has_ended);
        }
    }

    #[test]
    fn nothing_follows_a_dropped_event() {
        let backlog = Arc::<Backlog>::default();
        let push = |upto| backlog.push(Event::Restored { upto }, MOST, Instant::now()).is_some();
        let next = || backlog.next().now_or_never().expect("it need not wait").map(|(event, _)| event);
        assert_eq!([1, 2, 3].map(push), [true, true, false]);
        assert_eq!([next(), next()], [1, 2].map(|upto| Some(Event::Restored { upto })));
        assert_eq!((push(4), next()), (false, None));
        let state = backlog.lock();
        assert_eq!((state.counted, state.queue.capacity()), (0, 0));
    }
}
