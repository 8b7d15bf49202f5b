//! The events that a connection has yet to send, its open requests, and their bytes. One short request can bring half a megabyte.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Poll, Waker};
use std::time::{Duration, Instant};

use papo_client::{Event, RequestId, Shown, Signal};

use super::focus::{Focus, Need};
use super::wakes::SharedRecord;
use crate::memory::figures::{MOST_IF_SCARCE, MOST_OPEN, MOST_QUEUED};
use crate::memory::{Held, Lease, Permit};

/// A connection that has been behind for this long will be the last to hold its records, so they do not count as shared.
const SLOW: Duration = Duration::from_secs(3);
/// The most events that wait without waking the reader.
const MOST_PUT_OFF: usize = 32;

/// The queue of one connection. Unlike a channel, it has no buffer while it is empty.
pub(crate) struct Backlog {
    lease: Lease,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    queue: VecDeque<Entry>,
    /// The sizes of the queued events.
    queued: usize,
    open: Vec<OpenRequest>,
    behind_since: Option<Instant>,
    has_overflowed: bool,
    reader: Option<Waker>,
    focus: Option<Focus>,
}

/// It ends when its answer is queued, so a slow reader keeps no permit.
struct OpenRequest {
    id: RequestId,
    held: Held,
    _permit: Option<Permit>,
}

struct Entry {
    event: Queued,
    size: usize,
    /// This connection's part of the size.
    share: Held,
}

/// A message may wait in thousands of queues, and is far smaller than the largest event.
enum Queued {
    Message(Shown),
    Other(Box<Event>),
}

impl std::fmt::Debug for Backlog {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Backlog").field(&self.lock().queued).finish()
    }
}

impl Backlog {
    /// Everything in it counts in `lease`.
    pub(crate) fn new(lease: Lease) -> Self {
        Self { lease, state: Mutex::default() }
    }

    /// Queues an event of `size` bytes. Returns how many of them count and the task to wake, or `None` if the queue has overflowed.
    pub(crate) fn push(&self, event: Event, size: usize, now: Instant) -> Option<(usize, Option<Waker>)> {
        let mut state = self.lock();
        state.has_overflowed |= state.queued > MOST_QUEUED;
        if state.has_overflowed {
            state.open.clear();
            return None;
        }
        let need = state.focus.as_ref().map_or(Need::Now, |focus| focus.need(&event));
        match event {
            _ if need == Need::Never => return Some((0, None)),
            Event::Signal(Signal::Typing { .. }) if self.lease.is_scarce() => return Some((0, None)),
            Event::Progress(_) if self.lease.is_scarce() => {
                state.has_overflowed = state.queued > MOST_IF_SCARCE;
            }
            _ => {}
        }
        if let Event::Answered(answered) = &event
            && let Some(place) = state.open.iter().position(|open| open.id == answered.request)
        {
            state.open.remove(place);
            state.open.shrink_to_fit();
        }
        let can_wait = need == Need::Later && state.queue.len() < MOST_PUT_OFF;
        let is_slow = !can_wait && now.duration_since(*state.behind_since.get_or_insert(now)) >= SLOW;
        let reader = if shared_message(&event).is_some() {
            // The reader's turn for this message may be far off, and the next message must be able to wake it sooner.
            state.reader.clone()
        } else {
            state.reader.take_if(|_| !can_wait)
        };
        let (holders, event) = match event {
            Event::Message(shown) => (Arc::strong_count(&shown.record), Queued::Message(shown)),
            other => (1, Queued::Other(Box::new(other))),
        };
        // Half of the queue's buffer may be unused.
        let share = 2 * size_of::<Entry>() + if is_slow { size } else { size / holders };
        state.queue.push_back(Entry { event, size, share: self.hold(share) });
        state.queued += size;
        Some((share, reader))
    }

    /// From now on, drops or puts off the events that the page does not need at once.
    pub(crate) fn focus_on(&self, focus: Focus) {
        self.lock().focus = Some(focus);
    }

    /// Waits for the next event. Returns `None` after the last one before an overflow.
    pub(crate) fn next(&self) -> impl Future<Output = Option<(Event, Held)>> {
        poll_fn(|context| {
            let mut state = self.lock();
            let Some(Entry { event, size, share }) = state.queue.pop_front() else {
                state.reader = Some(context.waker().clone());
                return if state.has_overflowed { Poll::Ready(None) } else { Poll::Pending };
            };
            state.queued -= size;
            state.reader = None;
            if state.queue.is_empty() {
                (state.queue, state.behind_since) = Default::default();
            }
            let event = match event {
                Queued::Message(shown) => Event::Message(shown),
                Queued::Other(event) => *event,
            };
            Poll::Ready(Some((event, share)))
        })
    }

    /// Counts the bytes of a request, and keeps a permit, until its answer arrives. Call it before sending the request.
    pub(crate) fn await_answer(&self, id: RequestId, bytes: usize, permit: Option<Permit>) {
        let mut state = self.lock();
        if !state.has_overflowed {
            state.open.push(OpenRequest { id, held: self.hold(bytes), _permit: permit });
        }
    }

    /// Whether there is room for a further request.
    pub(crate) fn may_ask(&self) -> bool {
        self.lock().open.iter().map(|open| open.held.bytes()).sum::<usize>() < MOST_OPEN
    }

    /// Counts bytes that are being sent.
    pub(crate) fn hold(&self, bytes: usize) -> Held {
        self.lease.hold(bytes)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(super) fn shared_message(event: &Event) -> Option<SharedRecord> {
    match event {
        Event::Message(Shown { record, missed: false, .. }) => {
            Some(SharedRecord { index: record.index, can_wait: record.operation.text().is_none() })
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use futures::FutureExt;
    use papo_client::operation::Pin;
    use papo_client::{Answer, Answered, ConversationName, Record, RequestOutcome, Service};
    use papo_protocol::clock::{Lamport, WallTime};

    use super::*;
    use crate::memory::Pool;

    fn backlog_in(pool: &Pool) -> Backlog {
        Backlog::new(pool.lease(IpAddr::from([192, 0, 2, 1]).into(), 0))
    }

    #[test]
    fn a_request_counts_until_its_answer_arrives_even_if_nobody_reads_that() {
        let pool = Pool::new(1 << 28);
        let backlog = backlog_in(&pool);
        let permits = Pool::new(1);
        backlog.await_answer("a".into(), MOST_OPEN, permits.try_take(1));
        for (id, has_ended) in [("b", false), ("a", true)] {
            let outcome = RequestOutcome::Stored(Answer::Users(Vec::new()));
            let answered =
                Answered { request: id.into(), service: Service::STATUS, seen: 0, index: 0, outcome };
            backlog.push(Event::Answered(answered), 0, Instant::now());
            assert_eq!([backlog.may_ask(), permits.used() == 0], [has_ended; 2]);
            assert_eq!(pool.used() < MOST_OPEN, has_ended);
        }
    }

    #[test]
    fn a_page_with_a_focus_is_woken_only_by_what_it_needs_now() {
        let backlog = backlog_in(&Pool::new(1 << 28));
        backlog.focus_on(Focus { user: "ana".into(), channel: Some("geral".into()) });
        let typing = |channel: Option<&str>| Signal::Typing {
            user: "bia".into(),
            channel: channel.map(Into::into),
            thread: None,
        };
        let person = |user: &str| Signal::Person { user: user.into() };
        let wakes =
            |signal| backlog.push(Event::Signal(signal), 0, Instant::now()).is_some_and(|it| it.1.is_some());
        for (signal, is_woken, is_queued) in [
            (typing(Some("geral")), true, true),
            (typing(None), true, true),
            (typing(Some("obras")), false, false),
            (person("ana"), true, true),
            (person("bia"), false, true),
        ] {
            assert!(backlog.next().now_or_never().is_none());
            assert_eq!((wakes(signal), backlog.next().now_or_never().is_some()), (is_woken, is_queued));
        }
        assert!(backlog.next().now_or_never().is_none());
        assert_eq!((0..100).position(|_| wakes(person("bia"))), Some(MOST_PUT_OFF));
    }

    #[test]
    fn each_message_can_wake_a_reader_until_that_reads() {
        let backlog = backlog_in(&Pool::new(1 << 28));
        let wakes = |index| {
            let (time, clock, from) = (WallTime::UNIX_EPOCH, Lamport::default(), "ana".to_owned());
            let operation = Pin::new(1, false).into();
            let record = Arc::new(Record { index, time, clock, from, operation, request_id: None });
            let to = ConversationName::Channel("geral".to_owned());
            let event = Event::Message(Shown { record, to, missed: false, own: None });
            backlog.push(event, 0, Instant::now()).is_some_and(|(_, reader)| reader.is_some())
        };
        assert!(backlog.next().now_or_never().is_none());
        assert_eq!([2, 3].map(wakes), [true, true]);
        assert!(backlog.next().now_or_never().is_some());
        assert!(!wakes(4));
    }

    #[test]
    fn nothing_follows_a_dropped_event() {
        let pool = Pool::new(1 << 28);
        let backlog = backlog_in(&pool);
        let push = |upto| backlog.push(Event::Restored { upto }, MOST_QUEUED, Instant::now()).is_some();
        let next = || backlog.next().now_or_never().expect("it need not wait").map(|(event, _)| event);
        assert_eq!([1, 2, 3].map(push), [true, true, false]);
        assert_eq!([next(), next()], [1, 2].map(|upto| Some(Event::Restored { upto })));
        assert_eq!((push(4), next()), (false, None));
        let state = backlog.lock();
        assert_eq!((pool.used(), state.queue.capacity()), (0, 0));
    }
}
