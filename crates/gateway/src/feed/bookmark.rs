//! Keeps the position of a bot in the log, because Slack's programs keep none, and reserves its events for one connection.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use papo_client::Answer;
use papo_client::operation::Heard;
use papo_client::query::{LeaseSocket, QueryReply};
use papo_protocol::EventRetry;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use tokio::sync::watch;
use tokio::time::timeout;

use super::people::People;

/// The time between two renewals of the lease, and the shortest between two positions in the log.
const RENEWAL: Duration = Duration::from_secs(1);
/// The most retries in one write. Each takes seven of the 1024 values that a request may have.
const RETRIES_PER_WRITE: usize = 100;

/// The index and the part of an envelope.
pub(crate) type EventKey = (Index, u32);

/// How far a bot has received its events, and how often each that it has not acknowledged may still be repeated.
#[derive(Clone, Default)]
struct Progress {
    heard: Index,
    retries: BTreeMap<EventKey, u8>,
}

impl Progress {
    fn advance(&mut self, upto: Index, changed: &[EventRetry]) {
        self.heard = self.heard.max(upto);
        for retry in changed {
            match retry.left {
                0 => self.retries.remove(&(retry.index, retry.part)),
                left => self.retries.insert((retry.index, retry.part), left),
            };
        }
    }

    /// Returns the writes that bring the log up to date. Only the last moves the position, which must not pass an unlogged retry.
    fn since(&self, logged: &Self) -> Vec<Heard> {
        let ended = logged.retries.keys().filter(|key| !self.retries.contains_key(key)).map(|key| (key, &0));
        let changed = self.retries.iter().filter(|(key, left)| logged.retries.get(key) != Some(left));
        let retries: Vec<_> =
            ended.chain(changed).map(|(&(index, part), &left)| EventRetry::new(index, part, left)).collect();
        let mut writes = Vec::new();
        for some in retries.chunks(RETRIES_PER_WRITE) {
            let mut write = Heard::new(logged.heard);
            write.retries = some.to_vec();
            writes.push(write);
        }
        match writes.last_mut() {
            Some(last) => last.upto = self.heard,
            None if self.heard > logged.heard => writes.push(Heard::new(self.heard)),
            None => {}
        }
        writes
    }
}

/// A time in which one connection delivers the bot's events.
#[derive(Clone)]
pub(crate) struct Shift {
    /// The position at which it begins, and the chat's time then.
    pub(crate) start: (Index, WallTime),
    /// What was unacknowledged then.
    pub(crate) retries: Vec<EventRetry>,
    progress: Arc<Mutex<Progress>>,
}

impl Shift {
    /// Notes that the bot has received everything up to this index, and how its retries have changed.
    pub(crate) fn advance(&self, upto: Index, changed: &[EventRetry]) {
        self.progress().advance(upto, changed);
    }

    fn progress(&self) -> MutexGuard<'_, Progress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The position of a bot, as one connection keeps it.
pub(crate) struct Bookmark {
    people: People,
    bearer: String,
    socket: u64,
    /// What the log has, as last seen.
    logged: Progress,
    /// `None` while another connection has the events, or the chat does not answer.
    shift: watch::Sender<Option<Shift>>,
}

impl Bookmark {
    /// The receiver tells when a shift begins or ends. It is closed if the bot can get no more events.
    pub(crate) fn new(people: People, bearer: String) -> (Self, watch::Receiver<Option<Shift>>) {
        let (shift, receiver) = watch::channel(None);
        let socket = RandomState::new().hash_one(()) >> 1;
        (Self { people, bearer, socket, logged: Progress::default(), shift }, receiver)
    }

    /// Runs until the receiver is dropped, and then hands over to the bot's next connection.
    pub(crate) async fn keep(mut self) {
        while self.renew().await {
            self.save().await;
            if timeout(RENEWAL, self.shift.closed()).await.is_ok() {
                self.save().await;
                self.call(Body::read(LeaseSocket::new(self.socket, true))).await;
                return;
            }
        }
    }

    /// Returns false if the bot must connect anew.
    async fn renew(&mut self) -> bool {
        let has_shift = self.shift.borrow().is_some();
        let mut request = LeaseSocket::new(self.socket, false);
        request.with_retries = !has_shift;
        let reply = self.call(Body::read(request)).await;
        let granted = match reply.answer {
            Ok(Answer::Read(QueryReply::LeaseSocket(lease))) => match lease.position {
                Some(position) if position >= self.logged.heard => {
                    lease.granted.then_some((position, lease.retries))
                }
                // The chat was restored.
                _ => return false,
            },
            Err(failure) if failure.reason.is_worth_a_retry() => None,
            _ => return false,
        };
        match granted {
            Some((position, _)) if has_shift => self.logged.heard = position,
            Some((position, retries)) => {
                self.logged = Progress::default();
                self.logged.advance(position, &retries);
                let progress = Arc::new(Mutex::new(self.logged.clone()));
                self.shift.send_replace(Some(Shift { start: (position, reply.time), retries, progress }));
            }
            None if has_shift => drop(self.shift.send_replace(None)),
            None => {}
        }
        true
    }

    async fn save(&mut self) {
        let writes = self.shift.borrow().as_ref().map(|shift| shift.progress().since(&self.logged));
        for write in writes.unwrap_or_default() {
            if self.call(Body::Write(write.clone().into())).await.answer.is_err() {
                return;
            }
            self.logged.advance(write.upto, &write.retries);
        }
    }

    async fn call(&self, body: Body) -> Reply {
        self.people.call(Request { session: Some(self.bearer.clone()), ..Request::new(body) }).await
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::wire::json::Bounds;

    use super::*;

    #[test]
    fn many_retries_fit_into_requests_and_are_logged_before_the_position() {
        let [mut logged, mut present] = [Progress::default(), Progress::default()];
        logged.advance(1, &[EventRetry::new(1, 0, 3)]);
        present.advance(300, &(2..252).map(|index| EventRetry::new(index, 0, 3)).collect::<Vec<_>>());
        for write in present.since(&logged) {
            assert_eq!(logged.heard, 1);
            assert!(Bounds::REQUEST.parse(&serde_json::to_vec(&write).unwrap()).is_ok());
            logged.advance(write.upto, &write.retries);
        }
        assert_eq!((logged.heard, &logged.retries), (300, &present.retries));
        assert_eq!(present.since(&logged), []);
    }
}
