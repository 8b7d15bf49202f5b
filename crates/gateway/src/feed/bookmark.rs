//! Keeps the position of a bot in the log, because Slack's programs keep none, and reserves its events for one connection.

use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use papo_client::Answer;
use papo_client::operation::Heard;
use papo_client::query::{LeaseSocket, QueryReply};
use papo_core::clock::WallTime;
use papo_core::log::Index;
use papo_wire::reply::Reply;
use papo_wire::request::{Body, Request};
use tokio::sync::watch;
use tokio::time::timeout;

use super::people::People;

/// The time between two renewals of the lease, and the shortest between two positions in the log.
const RENEWAL: Duration = Duration::from_secs(1);

/// A time in which one connection delivers the bot's events.
#[derive(Clone)]
pub(crate) struct Shift {
    /// The position at which it begins, and the chat's time then.
    pub(crate) start: (Index, WallTime),
    heard: Arc<AtomicU64>,
}

impl Shift {
    /// Notes that nothing up to this index must be delivered again.
    pub(crate) fn advance(&self, upto: Index) {
        self.heard.fetch_max(upto, Ordering::Relaxed);
    }
}

/// The position of a bot, as one connection keeps it.
pub(crate) struct Bookmark {
    people: People,
    bearer: String,
    socket: u64,
    /// The position in the log, as last seen.
    logged: Index,
    /// `None` while another connection has the events, or the chat does not answer.
    shift: watch::Sender<Option<Shift>>,
}

impl Bookmark {
    /// The receiver tells when a shift begins or ends. It is closed if the bot can get no more events.
    pub(crate) fn new(people: People, bearer: String) -> (Self, watch::Receiver<Option<Shift>>) {
        let (shift, receiver) = watch::channel(None);
        let socket = RandomState::new().hash_one(()) >> 1;
        (Self { people, bearer, socket, logged: 0, shift }, receiver)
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
        let reply = self.call(Body::read(LeaseSocket::new(self.socket, false))).await;
        let position = match reply.answer {
            Ok(Answer::Read(QueryReply::LeaseSocket(lease))) => match lease.position {
                Some(position) if position >= self.logged => lease.granted.then_some(position),
                // The chat was restored.
                _ => return false,
            },
            Err(failure) if failure.reason.is_worth_a_retry() => None,
            _ => return false,
        };
        self.logged = position.unwrap_or(self.logged);
        if position.is_some() != self.shift.borrow().is_some() {
            let shift =
                position.map(|position| Shift { start: (position, reply.time), heard: Arc::default() });
            self.shift.send_replace(shift);
        }
        true
    }

    async fn save(&mut self) {
        let heard = self.shift.borrow().as_ref().map_or(0, |shift| shift.heard.load(Ordering::Relaxed));
        if heard > self.logged && self.call(Body::Write(Heard::new(heard).into())).await.answer.is_ok() {
            self.logged = heard;
        }
    }

    async fn call(&self, body: Body) -> Reply {
        self.people.call(Request { session: Some(self.bearer.clone()), ..Request::new(body) }).await
    }
}
