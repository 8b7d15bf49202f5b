//! The client requests that wait for an answer at this servidor.
//!
//! A write waits until this servidor applies it. Until then it is forwarded to every new coordinator. The
//! state machine recognises duplicates by their request id, so forwarding a write too often
//! is harmless. A read waits until the state includes everything that its client has seen.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::hash::BuildHasherDefault;
use std::time::Duration;

use super::RequestToken;
use super::output::Answer;
use super::retries::Retry;
use crate::clock::Instant;
use crate::log::Index;
use crate::{RequestKey, StateMachine};

/// How many requests may wait at one servidor. Further ones are answered [`Answer::Overloaded`] at once. Each
/// request counts, even if it is a retry of one that already waits.
#[derive(Clone, Copy, Debug)]
pub struct RequestLimits {
    /// The maximum number of writes.
    pub writes: usize,
    /// The maximum number of reads, which wait for the state to catch up with what their clients have seen.
    pub reads: usize,
}

impl Default for RequestLimits {
    fn default() -> Self {
        Self { writes: 8192, reads: 8192 }
    }
}

#[derive(Debug)]
struct PendingWrite<S: StateMachine> {
    request: S::Write,
    content_hash: S::ContentHash,
    /// The order of arrival, in which writes are also forwarded.
    arrival: u64,
    waiting: Vec<RequestToken>,
    /// When it was last forwarded to a coordinator.
    forwarded_at: Option<Instant>,
}

#[derive(Debug)]
enum WaitingFor {
    Write(RequestKey),
    Read(Index),
    /// A retry waits for this read of the log.
    Entry(u64),
}

#[derive(Debug)]
struct Waiting {
    waiting_for: WaitingFor,
    deadline: Instant,
    arrived: Instant,
}

/// The clients that wait for one write, with their deadlines.
type Clients = Vec<(RequestToken, Instant)>;

/// All waiting requests.
#[derive(Debug)]
pub(super) struct Requests<S: StateMachine> {
    // Never iterated over, so its order has no effect.
    writes: HashMap<RequestKey, PendingWrite<S>, BuildHasherDefault<std::hash::DefaultHasher>>,
    by_arrival: BTreeMap<u64, RequestKey>,
    unforwarded: BTreeSet<u64>,
    /// The send time of the first forwarded write that all its clients abandoned. If its submission was lost,
    /// the coordinator ignores all later ones until everything is sent again.
    oldest_abandoned_forward: Option<Instant>,
    waiting_reads: BTreeMap<Index, BTreeSet<RequestToken>>,
    retries: BTreeMap<u64, (RequestToken, Retry<S>)>,
    waiting: BTreeMap<RequestToken, Waiting>,
    deadlines: BTreeSet<(Instant, RequestToken)>,
    arrivals: u64,
    waiting_read_count: usize,
    limits: RequestLimits,
}

impl<S: StateMachine> Requests<S> {
    pub(super) fn with_limits(limits: RequestLimits) -> Self {
        Self {
            writes: HashMap::default(),
            by_arrival: BTreeMap::new(),
            unforwarded: BTreeSet::new(),
            oldest_abandoned_forward: None,
            waiting_reads: BTreeMap::new(),
            retries: BTreeMap::new(),
            waiting: BTreeMap::new(),
            deadlines: BTreeSet::new(),
            arrivals: 0,
            waiting_read_count: 0,
            limits,
        }
    }

    /// Keeps a write until it is answered. Fails if too many writes wait, or if the request id belongs to a
    /// different write.
    pub(super) fn add_write(
        &mut self,
        now: Instant,
        token: RequestToken,
        deadline: Instant,
        (key, content_hash): (RequestKey, S::ContentHash),
        request: S::Write,
    ) -> Result<(), Answer<S::Refusal>> {
        self.require_room_for_write()?;
        let arrival = self.arrivals;
        let new = || PendingWrite { request, content_hash, arrival, waiting: Vec::new(), forwarded_at: None };
        let write = self.writes.entry(key).or_insert_with(new);
        if !S::may_match(write.content_hash, content_hash) {
            return Err(Answer::IdReused);
        }
        if write.waiting.is_empty() {
            self.arrivals += 1;
            self.by_arrival.insert(arrival, key);
            self.unforwarded.insert(arrival);
        }
        write.waiting.push(token);
        self.wait(now, token, deadline, WaitingFor::Write(key));
        Ok(())
    }

    /// Keeps a read until `min_index` is applied. Fails if too many reads wait.
    pub(super) fn add_read(
        &mut self,
        now: Instant,
        token: RequestToken,
        deadline: Instant,
        min_index: Index,
    ) -> Result<(), Answer<S::Refusal>> {
        if self.waiting_read_count >= self.limits.reads {
            return Err(Answer::Overloaded);
        }
        self.waiting_reads.entry(min_index).or_default().insert(token);
        self.waiting_read_count += 1;
        self.wait(now, token, deadline, WaitingFor::Read(min_index));
        Ok(())
    }

    fn wait(&mut self, now: Instant, token: RequestToken, deadline: Instant, waiting_for: WaitingFor) {
        self.deadlines.insert((deadline, token));
        self.waiting.insert(token, Waiting { waiting_for, deadline, arrived: now });
    }

    /// Drops a request whose client no longer waits. If it is a write that was forwarded, it may still take
    /// effect.
    pub(super) fn cancel(&mut self, token: RequestToken) {
        self.remove(token);
    }

    /// Removes a request. Returns whether it was forwarded, or `None` if it does not wait here.
    fn remove(&mut self, token: RequestToken) -> Option<bool> {
        let waiting = self.waiting.remove(&token)?;
        self.deadlines.remove(&(waiting.deadline, token));
        match waiting.waiting_for {
            WaitingFor::Read(min_index) => {
                self.waiting_read_count -= 1;
                if let Some(tokens) = self.waiting_reads.get_mut(&min_index) {
                    tokens.remove(&token);
                    if tokens.is_empty() {
                        self.waiting_reads.remove(&min_index);
                    }
                }
                Some(false)
            }
            WaitingFor::Entry(read) => {
                self.retries.remove(&read);
                // An earlier attempt has taken effect.
                Some(true)
            }
            WaitingFor::Write(key) => {
                let write = self.writes.get_mut(&key).expect("a waiting write is kept");
                write.waiting.retain(|other| *other != token);
                let forwarded_at = write.forwarded_at;
                if write.waiting.is_empty() {
                    self.drop_write(&key);
                    self.oldest_abandoned_forward = self.oldest_abandoned_forward.or(forwarded_at);
                }
                Some(forwarded_at.is_some())
            }
        }
    }

    fn drop_write(&mut self, key: &RequestKey) -> Option<PendingWrite<S>> {
        let write = self.writes.remove(key)?;
        self.by_arrival.remove(&write.arrival);
        self.unforwarded.remove(&write.arrival);
        Some(write)
    }

    /// Removes a write. Returns its hash, and the clients that wait for it.
    pub(super) fn take_write(&mut self, key: RequestKey) -> Option<(S::ContentHash, Clients)> {
        let PendingWrite { content_hash, waiting, .. } = self.drop_write(&key)?;
        let waiting = waiting.into_iter().filter_map(|token| {
            let Waiting { deadline, .. } = self.waiting.remove(&token)?;
            self.deadlines.remove(&(deadline, token));
            Some((token, deadline))
        });
        Some((content_hash, waiting.collect()))
    }

    /// Keeps a retry until the disk has answered `read`. Fails if too many writes wait.
    pub(super) fn add_retry(
        &mut self,
        now: Instant,
        token: RequestToken,
        deadline: Instant,
        read: u64,
        retry: Retry<S>,
    ) -> Result<(), Answer<S::Refusal>> {
        self.require_room_for_write()?;
        self.retries.insert(read, (token, retry));
        self.wait(now, token, deadline, WaitingFor::Entry(read));
        Ok(())
    }

    pub(super) fn take_retry(&mut self, read: u64) -> Option<(RequestToken, Retry<S>)> {
        let (token, retry) = self.retries.remove(&read)?;
        self.remove(token);
        Some((token, retry))
    }

    fn require_room_for_write(&self) -> Result<(), Answer<S::Refusal>> {
        let writes = self.waiting.len() - self.waiting_read_count;
        if writes >= self.limits.writes { Err(Answer::Overloaded) } else { Ok(()) }
    }

    /// Answers the reads whose `min_index` is now applied.
    pub(super) fn complete_reads(&mut self, applied: Index) -> Vec<(RequestToken, Answer<S::Refusal>)> {
        if self.waiting_reads.first_key_value().is_none_or(|(min_index, _)| *min_index > applied) {
            return Vec::new();
        }
        let later = self.waiting_reads.split_off(&(applied + 1));
        let ready = std::mem::replace(&mut self.waiting_reads, later);
        let tokens: Vec<RequestToken> = ready.into_values().flatten().collect();
        self.waiting_read_count -= tokens.len();
        for token in &tokens {
            if let Some(waited) = self.waiting.remove(token) {
                self.deadlines.remove(&(waited.deadline, *token));
            }
        }
        tokens.into_iter().map(|token| (token, Answer::Readable)).collect()
    }

    /// Rejects the reads that arrived by `before` and claim an index beyond `last`, the end of the log.
    pub(super) fn reject_reads_beyond(
        &mut self,
        last: Index,
        before: Instant,
    ) -> Vec<(RequestToken, Answer<S::Refusal>)> {
        let mut tokens = Vec::new();
        for token in self.waiting_reads.range(last + 1..).flat_map(|(_, tokens)| tokens) {
            if self.waiting.get(token).is_some_and(|waiting| waiting.arrived <= before) {
                tokens.push(*token);
            }
        }
        for token in &tokens {
            self.remove(*token);
        }
        tokens.into_iter().map(|token| (token, Answer::BeyondLog { last })).collect()
    }

    /// Whether any read waits for an index beyond `last`.
    pub(super) fn waits_beyond(&self, last: Index) -> bool {
        self.waiting_reads.last_key_value().is_some_and(|(min_index, _)| *min_index > last)
    }

    /// Returns the writes to forward to the coordinator, in order of arrival: every one, or only the ones
    /// never forwarded.
    pub(super) fn take_due(&mut self, now: Instant, everything: bool) -> Vec<S::Write> {
        let new = std::mem::take(&mut self.unforwarded);
        self.oldest_abandoned_forward = self.oldest_abandoned_forward.filter(|_| !everything);
        let due: Vec<u64> =
            if everything { self.by_arrival.keys().copied().collect() } else { new.into_iter().collect() };
        let mut writes = Vec::with_capacity(due.len());
        for arrival in due {
            let write = self.writes.get_mut(&self.by_arrival[&arrival]).expect("a known arrival is kept");
            write.forwarded_at = Some(now);
            writes.push(write.request.clone());
        }
        writes
    }

    /// Whether a write has been without an answer for `retry` since it was forwarded. The oldest write was
    /// forwarded first, so it is the one to check.
    pub(super) fn is_overdue(&self, now: Instant, retry: Duration) -> bool {
        let oldest = self.by_arrival.first_key_value().and_then(|(_, key)| self.writes[key].forwarded_at);
        let mut forwards = oldest.into_iter().chain(self.oldest_abandoned_forward);
        forwards.any(|forwarded_at| now.duration_since(forwarded_at) >= retry)
    }

    pub(super) fn has_writes(&self) -> bool {
        !self.writes.is_empty()
    }

    /// Rejects requests that another servidor can still serve: reads, and writes never forwarded.
    pub(super) fn reject_unforwarded(&mut self) -> Vec<(RequestToken, Answer<S::Refusal>)> {
        let tokens: Vec<RequestToken> = self
            .waiting
            .iter()
            .filter(|(_, waiting)| match &waiting.waiting_for {
                WaitingFor::Read(_) => true,
                WaitingFor::Entry(_) => false,
                WaitingFor::Write(key) => self.writes[key].forwarded_at.is_none(),
            })
            .map(|(token, _)| *token)
            .collect();
        for token in &tokens {
            self.remove(*token);
        }
        tokens.into_iter().map(|token| (token, Answer::NotServing)).collect()
    }

    /// Answers the requests whose deadline has passed.
    pub(super) fn expire(&mut self, now: Instant) -> Vec<(RequestToken, Answer<S::Refusal>)> {
        let mut expired = Vec::new();
        while let Some((deadline, token)) = self.deadlines.first().copied() {
            if deadline > now {
                break;
            }
            let was_forwarded = self.remove(token).expect("a deadline belongs to a waiting request");
            expired.push((token, if was_forwarded { Answer::Unknown } else { Answer::TimedOut }));
        }
        expired
    }

    pub(super) fn deadline(&self) -> Option<Instant> {
        self.deadlines.first().map(|(deadline, _)| *deadline)
    }

    pub(super) fn len(&self) -> usize {
        self.waiting.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::key_value::{Put, Store};

    type Requests = super::Requests<Store>;
    type Answer = super::Answer<<Store as StateMachine>::Refusal>;

    const LATER: Instant = Instant::from_nanos(1_000);

    fn with_limits(writes: usize, reads: usize) -> Requests {
        Requests::with_limits(RequestLimits { writes, reads })
    }

    fn request(id: &str, value: &str) -> ((RequestKey, Option<u64>), Put) {
        let mut put = Put::new(u128::from_str_radix(id, 36).unwrap(), "key", value);
        let admitted = Store::default().admit(&mut put);
        ((admitted.key, admitted.content_hash), put)
    }

    fn write(requests: &mut Requests, token: RequestToken, id: &str) -> Result<(), Answer> {
        let (identity, write) = request(id, "value");
        requests.add_write(Instant::ZERO, token, LATER, identity, write)
    }

    fn complete_write(requests: &mut Requests, id: &str) -> Vec<(RequestToken, Instant)> {
        let ((key, _), _) = request(id, "value");
        requests.take_write(key).expect("it waits").1
    }

    #[test]
    fn reused_id_with_other_content_is_rejected() {
        let mut requests = with_limits(9, 9);
        assert_eq!(write(&mut requests, 1, "a"), Ok(()));
        let (identity, other) = request("a", "another value");
        let again = requests.add_write(Instant::ZERO, 2, LATER, identity, other);
        assert_eq!(again, Err(Answer::IdReused));
    }

    fn read(requests: &mut Requests, token: RequestToken, min_index: Index) -> Result<(), Answer> {
        requests.add_read(Instant::ZERO, token, LATER, min_index)
    }

    #[test]
    fn writes_beyond_the_limit_are_rejected_until_others_are_answered() {
        let mut requests = with_limits(2, 9);
        assert_eq!(write(&mut requests, 1, "a"), Ok(()));
        assert_eq!(write(&mut requests, 2, "b"), Ok(()));
        assert_eq!(write(&mut requests, 3, "c"), Err(Answer::Overloaded));
        assert_eq!(complete_write(&mut requests, "a").len(), 1);
        assert_eq!(write(&mut requests, 4, "c"), Ok(()));
    }

    #[test]
    fn retries_of_one_write_count_towards_the_limit() {
        let mut requests = with_limits(3, 9);
        let kept = (0..100).filter(|token| write(&mut requests, *token, "same").is_ok()).count();
        assert_eq!((kept, requests.len()), (3, 3));
        assert_eq!(complete_write(&mut requests, "same").len(), 3, "all that were kept");
        assert_eq!((requests.len(), write(&mut requests, 100, "same")), (0, Ok(())));
    }

    #[test]
    fn reads_have_their_own_limit() {
        let mut requests = with_limits(1, 2);
        assert_eq!(read(&mut requests, 1, 5), Ok(()));
        assert_eq!(read(&mut requests, 2, 6), Ok(()));
        assert_eq!(read(&mut requests, 3, 5), Err(Answer::Overloaded));
        assert_eq!(write(&mut requests, 4, "a"), Ok(()));
        assert_eq!(requests.complete_reads(5), [(1, Answer::Readable)]);
        assert_eq!(read(&mut requests, 5, 7), Ok(()));
        assert_eq!(read(&mut requests, 6, 7), Err(Answer::Overloaded));
    }

    /// If the abandoned write was lost, the coordinator ignores everything after it.
    #[test]
    fn an_abandoned_write_is_overdue_until_everything_is_forwarded() {
        let mut requests = with_limits(9, 9);
        assert_eq!(write(&mut requests, 1, "a"), Ok(()));
        requests.take_due(Instant::ZERO, false);
        assert_eq!(requests.expire(LATER), [(1, Answer::Unknown)]);
        assert_eq!(write(&mut requests, 2, "b"), Ok(()));
        requests.take_due(LATER, false);
        let retry = LATER.duration_since(Instant::ZERO);
        assert!(requests.is_overdue(LATER, retry));
        requests.take_due(LATER, true);
        assert!(!requests.is_overdue(LATER, retry));
    }

    #[test]
    fn finished_requests_free_capacity() {
        let mut requests = with_limits(1, 1);
        let fill = |requests: &mut Requests, token| {
            assert_eq!(write(requests, token, "a"), Ok(()));
            assert_eq!(read(requests, token + 1, 9), Ok(()));
        };
        fill(&mut requests, 1);
        requests.cancel(1);
        requests.cancel(2);
        fill(&mut requests, 3);
        assert_eq!(requests.expire(LATER).len(), 2);
        fill(&mut requests, 5);
        assert_eq!(requests.reject_unforwarded().len(), 2);
        fill(&mut requests, 7);
        assert_eq!(requests.reject_reads_beyond(3, Instant::ZERO), [(8, Answer::BeyondLog { last: 3 })]);
        assert_eq!(read(&mut requests, 9, 9), Ok(()));
    }
}
