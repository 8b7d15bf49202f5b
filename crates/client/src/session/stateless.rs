//! Requests that bring their own credentials, such as those of a gateway's HTTP clients. They are retried like those of a session, but
//! nothing is followed for them, and none waits for another.

use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::time::Duration;

use papo_protocol::clock::{Instant, Lamport, Now};
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{Failure, Reason, Reply};
use papo_protocol::wire::request::Request;

use super::call::{Call, CallId};
use super::{PAUSE, pause};
use crate::Timing;

/// Receives the final reply to a request.
pub(crate) struct OnReply(pub(crate) Box<dyn FnOnce(Reply) + Send>);

impl fmt::Debug for OnReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("OnReply")
    }
}

/// A request to send to a broker. [`StatelessCalls::sent`] must follow.
pub(crate) struct Attempt {
    pub(crate) call: CallId,
    /// The connection that the previous attempt used.
    pub(crate) last_way: Option<usize>,
    pub(crate) payload: Vec<u8>,
}

struct Caller {
    on_reply: OnReply,
    /// The `seen` that the request came with.
    seen: Index,
    way: Option<usize>,
}

/// The requests in flight.
#[derive(Default)]
pub(crate) struct StatelessCalls {
    last: u32,
    open: HashMap<CallId, Box<Call<Caller>>>,
    due: BTreeSet<(Instant, CallId)>,
    /// The highest index of any answer, so that every caller reads its own writes.
    seen: Index,
    clock: Lamport,
}

impl StatelessCalls {
    pub(crate) fn add(&mut self, now: Now, mut request: Request, patience: Duration, on_reply: OnReply) {
        self.last = self.last.wrapping_add(1);
        self.clock = self.clock.tick();
        let caller = Caller { on_reply, seen: request.seen, way: None };
        request.seen = request.seen.max(self.seen);
        request.clock = request.clock.max(self.clock);
        self.put(CallId(self.last), Box::new(Call::new(caller, request, Some(now.instant + patience))));
    }

    /// When to call [`StatelessCalls::poll`] next.
    pub(crate) fn next_deadline(&self) -> Option<Instant> {
        self.due.first().map(|(at, _)| *at)
    }

    /// Gives up the calls that are late, and returns the next attempt that is due.
    pub(crate) fn poll(&mut self, now: Now) -> Option<Attempt> {
        loop {
            let (_, id) = *self.due.first().filter(|(at, _)| *at <= now.instant)?;
            let mut call = self.take(id)?;
            if call.is_late(now.instant) {
                let outcome = call.give_up();
                let other = || Failure::new(call.request.service(), Reason::Unavailable);
                let answer = Err(outcome.failure().cloned().unwrap_or_else(other));
                (call.purpose.on_reply.0)(Reply { time: now.wall, clock: self.clock, index: 0, answer });
                continue;
            }
            call.attempt(now.instant, Timing::default().retry);
            let attempt = Attempt { call: id, last_way: call.purpose.way, payload: call.payload() };
            self.put(id, call);
            return Some(attempt);
        }
    }

    /// Notes which connection took the latest attempt, if any did.
    pub(crate) fn sent(&mut self, now: Now, id: CallId, way: Option<usize>) {
        if way.is_some() {
            self.open.entry(id).and_modify(|call| call.purpose.way = way);
        } else if let Some(mut call) = self.take(id) {
            call.was_not_sent(now.instant, PAUSE);
            self.put(id, call);
        }
    }

    /// Handles the answer to any attempt of a call.
    pub(crate) fn answered(&mut self, now: Now, id: CallId, reply: Reply) {
        let Some(mut call) = self.take(id) else { return };
        self.clock = self.clock.receive(reply.clock);
        self.seen = self.seen.max(reply.index);
        let Some(failure) = reply.answer.as_ref().err().filter(|failure| failure.reason.is_worth_a_retry())
        else {
            return (call.purpose.on_reply.0)(reply);
        };
        let is_final = match failure.reason {
            // Our own index is that of a history which a restore has replaced. The caller's index is for the caller to correct.
            Reason::Ahead => {
                if call.purpose.seen < call.request.seen {
                    self.seen = reply.index;
                }
                call.request.seen = call.purpose.seen.max(reply.index);
                call.purpose.seen > reply.index
            }
            Reason::RateLimited => true,
            _ => false,
        };
        if is_final && !(call.is_doubtful() && call.request.service().is_write()) {
            return (call.purpose.on_reply.0)(reply);
        }
        call.was_turned_away(failure.clone(), now.instant, pause(failure));
        self.put(id, call);
    }

    fn put(&mut self, id: CallId, call: Box<Call<Caller>>) {
        self.due.insert((call.next(), id));
        self.open.insert(id, call);
    }

    fn take(&mut self, id: CallId) -> Option<Box<Call<Caller>>> {
        let call = self.open.remove(&id)?;
        self.due.remove(&(call.next(), id));
        Some(call)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::{Receiver, channel};

    use papo_protocol::clock::WallTime;
    use papo_protocol::operation::{Logout, OperationReply, UploadChunk};
    use papo_protocol::wire::Service;
    use papo_protocol::wire::limits::REFUSED_BYTES;
    use papo_protocol::wire::reply::Answer;
    use papo_protocol::wire::request::Body;

    use super::*;

    const PATIENCE: Duration = Duration::from_secs(9);

    fn at(millis: u64) -> Now {
        Now { instant: Instant::ZERO + Duration::from_millis(millis), wall: WallTime::UNIX_EPOCH }
    }

    fn write(calls: &mut StatelessCalls, seen: Index) -> Receiver<Reply> {
        let (sender, replies) = channel();
        let request = Request {
            session: Some("token".to_owned()),
            request_id: Some("id".to_owned()),
            seen,
            ..Request::new(Body::Write(Logout::default().into()))
        };
        calls.add(at(1), request, PATIENCE, OnReply(Box::new(move |reply| sender.send(reply).unwrap())));
        replies
    }

    /// Answers the attempt that is due, and returns its request.
    fn answer(calls: &mut StatelessCalls, now: Now, index: Index, reason: Option<Reason>) -> Request {
        let Attempt { call, payload, .. } = calls.poll(now).expect("one is due");
        let done = Answer::Done(Service::SYNC, OperationReply::default());
        let answer = reason.map_or(Ok(done), |reason| Err(Failure::new(None, reason)));
        calls.answered(now, call, Reply { time: now.wall, clock: Lamport::default(), index, answer });
        Request::decode(&payload).unwrap()
    }

    fn reason(replies: &Receiver<Reply>) -> Option<Reason> {
        replies.try_recv().expect("it has ended").answer.err().map(|failure| failure.reason)
    }

    #[test]
    fn a_retry_is_the_same_request_on_another_connection() {
        let mut calls = StatelessCalls::default();
        let replies = write(&mut calls, 0);
        let first = calls.poll(at(1)).unwrap();
        calls.sent(at(1), first.call, Some(3));
        assert!(calls.poll(at(800)).is_none());
        let second = calls.poll(at(801)).unwrap();
        assert_eq!((second.payload, second.last_way), (first.payload, Some(3)));
        assert!(calls.poll(at(9001)).is_none());
        assert_eq!((reason(&replies), calls.next_deadline()), (Some(Reason::Unknown), None));
    }

    #[test]
    fn an_unanswered_read_is_repeated_less_and_less_often() {
        let mut calls = StatelessCalls::default();
        calls.add(at(0), Request::new(Body::sync(0, None, 1)), 2 * PATIENCE, OnReply(Box::new(drop)));
        let is_sent = |millis: &u64| {
            let attempt = calls.poll(at(*millis));
            attempt.map(|attempt| calls.sent(at(*millis), attempt.call, Some(0))).is_some()
        };
        let times: Vec<_> = (0..12_000).step_by(100).filter(is_sent).collect();
        assert_eq!(times, [0, 800, 1600, 3200, 6400, 9600]);
    }

    #[test]
    fn a_huge_request_is_sent_so_that_a_broker_refuses_it_and_keeps_the_connection() {
        let mut calls = StatelessCalls::default();
        let logout = Request::new(Body::Write(Logout::default().into()));
        let request = Request { session: Some("x".repeat(REFUSED_BYTES)), ..logout };
        calls.add(at(1), request, PATIENCE, OnReply(Box::new(drop)));
        let payload = calls.poll(at(1)).unwrap().payload;
        assert!(payload.len() <= REFUSED_BYTES);
        let refusal = format!("{:?}", Request::decode(&payload).unwrap_err());
        assert!(refusal.contains("Exceeded(Bytes("), "{refusal}");
    }

    #[test]
    fn copies_of_a_chunk_leave_a_slow_line_more_and_more_time() {
        let mut calls = StatelessCalls::default();
        let file = "00000000000000ab".parse().unwrap();
        let request = Request::new(Body::Write(UploadChunk::new(file, 0, [7], true).into()));
        calls.add(at(1), request, Duration::from_secs(20), OnReply(Box::new(drop)));
        let sent: Vec<_> = (1..20_000).filter(|millis| calls.poll(at(*millis)).is_some()).collect();
        assert_eq!(sent, [1, 2001, 6001, 14_001]);
    }

    #[test]
    fn a_rate_limit_is_reported_at_once_unless_the_write_may_be_stored() {
        let mut calls = StatelessCalls::default();
        let replies = write(&mut calls, 0);
        answer(&mut calls, at(1), 0, Some(Reason::RateLimited));
        assert_eq!(reason(&replies), Some(Reason::RateLimited));
        let replies = write(&mut calls, 0);
        answer(&mut calls, at(1), 0, Some(Reason::Unknown));
        answer(&mut calls, at(200), 0, Some(Reason::RateLimited));
        answer(&mut calls, at(2000), 7, None);
        assert_eq!(reason(&replies), None);
    }

    #[test]
    fn calls_see_earlier_answers_and_outlast_a_restore() {
        let mut calls = StatelessCalls::default();
        let _first = write(&mut calls, 0);
        answer(&mut calls, at(1), 70, None);
        let replies = write(&mut calls, 0);
        assert_eq!(answer(&mut calls, at(1), 5, Some(Reason::Ahead)).seen, 70);
        assert_eq!(answer(&mut calls, at(200), 6, None).seen, 5);
        assert_eq!(reason(&replies), None);
        let replies = write(&mut calls, 99);
        answer(&mut calls, at(1), 6, Some(Reason::Ahead));
        assert_eq!(reason(&replies), Some(Reason::Ahead));
    }
}
