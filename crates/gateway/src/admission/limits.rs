//! Limits for each address and for the whole process. Servidores enforce the rates of accounts.

use std::hash::{BuildHasher, RandomState};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum_server::Handle;
use papo_client::{Failure, Reason};
use papo_service::{Bucket, Buckets, Clock, RateLimit};
use papo_transport::{Home, Share, Shares};
use tokio::sync::watch;
use tokio::time::sleep;

use crate::GatewaySettings;
use crate::memory::figures::REFUSING;
use crate::memory::{self, Memory, Permit};

/// In how many seconds an address regains all its logins. A whole office may share one address, and arrive together. Somebody
/// who guesses passwords soon has only this slow rate.
const LOGINS_REGAINED: u32 = 60;

/// The request limit for each page: a hundred per second, with bursts of two hundred. A page that sends faster is read more slowly, since
/// all pages share the gateway's connections to the brokers.
const REQUESTS: RateLimit = RateLimit::per_second(100, 200);

/// For how many seconds' worth of requests a program may send at once. Alerts come in bursts.
const BURST: u32 = 5;

/// How many times more requests for files are allowed than others. One screen may show a hundred pictures.
const FILES: u32 = 5;

/// The limits and their state.
#[derive(Debug)]
pub(crate) struct Limits {
    memory: Arc<Memory>,
    /// It does not count WebSockets.
    server: Handle<SocketAddr>,
    shares: Mutex<Shares>,
    /// The event streams of each account.
    streams: memory::Shares<String>,
    clock: Clock,
    logins: Option<Mutex<Buckets<Home>>>,
    calls: Rates,
    transfers: Rates,
    hasher: RandomState,
    /// Its receivers delay the end of the process.
    exit: watch::Sender<()>,
}

/// The limits of one kind of request. Tokens are kept only as hashes.
#[derive(Debug)]
struct Rates {
    by_token: Option<Mutex<Buckets<u64>>>,
    by_address: Option<Mutex<Buckets<Home>>>,
}

/// A connection that counts for its address until this is dropped.
#[derive(Debug)]
pub(crate) struct Place {
    home: Home,
    limits: Arc<Limits>,
}

impl Limits {
    /// Limits the connections to `server`, and those of each address.
    pub(crate) fn new(settings: &GatewaySettings, memory: Arc<Memory>, server: Handle<SocketAddr>) -> Self {
        let per_address = settings.connections_per_address as usize;
        let limit = |rate| RateLimit::new(rate, rate * BURST);
        let rates = |factor| Rates {
            by_token: limit(settings.requests_per_token * factor).map(Buckets::new).map(Mutex::new),
            by_address: limit(settings.requests_per_address * factor).map(Buckets::new).map(Mutex::new),
        };
        Self {
            memory,
            server,
            shares: Mutex::new(Shares::new(Share::of_clients(per_address))),
            streams: memory::Shares::new(settings.streams_per_account as usize),
            clock: Clock::start(),
            logins: login_limit(settings.logins_per_address).map(Buckets::new).map(Mutex::new),
            calls: rates(1),
            transfers: rates(FILES),
            hasher: RandomState::new(),
            exit: watch::Sender::new(()),
        }
    }

    /// Lets a task finish when the process stops, until the result is dropped. The server itself waits only for requests.
    pub(crate) fn delay_exit(&self) -> watch::Receiver<()> {
        self.exit.subscribe()
    }

    /// Waits until nothing delays the exit.
    pub(super) async fn may_exit(&self) {
        self.exit.closed().await;
    }

    /// Whether there are more connections than allowed.
    pub(crate) fn is_full(&self) -> bool {
        self.server.connection_count() > self.memory.connections()
    }

    /// Whether there is not even room to tell a further client to retry later.
    pub(crate) fn is_overrun(&self) -> bool {
        let most = self.memory.connections();
        self.server.connection_count() > most + (most / 4).clamp(REFUSING.0, REFUSING.1)
    }

    /// Counts a connection. Returns `None` if its address has reached its limit.
    pub(crate) fn take_place(self: &Arc<Self>, home: Home) -> Option<Place> {
        let has_room = lock(&self.shares).connect(home);
        has_room.then(|| Place { home, limits: Arc::clone(self) })
    }

    /// Counts an event stream of this account until the result is dropped.
    pub(crate) fn admit_stream(&self, user: &str) -> Result<Permit, Failure> {
        let streams = self.streams.of(user.to_owned());
        streams.try_take(1).ok_or_else(|| {
            let most = streams.size();
            let english = format!("This account has {most} open event streams already. Close one first.");
            let portuguese = format!("Esta conta já tem {most} fluxos de eventos abertos. Feche um antes.");
            Failure::explained(None, Reason::RateLimited, portuguese).in_english(english)
        })
    }

    /// Counts a request of a page, and waits while the page is too fast.
    pub(crate) async fn admit_request(&self, page: &mut Bucket) {
        while !page.take(self.clock.now().instant, REQUESTS) {
            sleep(REQUESTS.pause()).await;
        }
    }

    /// Counts a login. Returns false if there were too many from this address.
    pub(crate) fn admits_login(&self, home: Home) -> bool {
        self.logins.as_ref().is_none_or(|all| lock(all).take(self.clock.now().instant, &home))
    }

    /// Like [`Limits::admits_login`], with the reason.
    pub(crate) fn admit_login(&self, home: Home) -> Result<(), Failure> {
        if self.admits_login(home) {
            return Ok(());
        }
        Err(too_many(
            "Too many logins from this address. Wait a second.",
            "Logins demais deste endereço. Espere um segundo.",
        ))
    }

    /// Counts a request of a program.
    pub(crate) fn admit_call(&self, home: Home, token: &str) -> Result<(), Failure> {
        self.admit(&self.calls, home, token)
    }

    /// Counts a request for a file's bytes, which uses up nothing that messages need.
    pub(crate) fn admit_transfer(&self, home: Home, token: &str) -> Result<(), Failure> {
        self.admit(&self.transfers, home, token)
    }

    /// The token comes first, so that one that floods does not use up the limit of its neighbours.
    fn admit(&self, rates: &Rates, home: Home, token: &str) -> Result<(), Failure> {
        let now = self.clock.now().instant;
        if rates.by_token.as_ref().is_some_and(|all| !lock(all).take(now, &self.hasher.hash_one(token))) {
            Err(too_many(
                "Too many requests with this token. Wait a second.",
                "Pedidos demais com este token. Espere um segundo.",
            ))
        } else if rates.by_address.as_ref().is_some_and(|all| !lock(all).take(now, &home)) {
            Err(too_many(
                "Too many requests from this address. Wait a second.",
                "Pedidos demais deste endereço. Espere um segundo.",
            ))
        } else {
            Ok(())
        }
    }
}

fn login_limit(at_once: u32) -> Option<RateLimit> {
    RateLimit::new(at_once.div_ceil(LOGINS_REGAINED), at_once)
}

fn too_many(english: &'static str, portuguese: &'static str) -> Failure {
    let failure = Failure::explained(None, Reason::RateLimited, portuguese).in_english(english);
    Failure { retry_after: Some(Duration::from_secs(1)), ..failure }
}

impl Drop for Place {
    fn drop(&mut self) {
        lock(&self.limits.shares).disconnect(self.home);
    }
}

fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use papo_protocol::clock::Instant;

    use super::*;

    #[test]
    fn many_may_log_in_at_once_but_guessing_stays_slow() {
        for (at_once, each_second) in [(1, 1), (120, 2), (600, 10)] {
            let (limit, mut bucket) = (login_limit(at_once).expect("it is a limit"), Bucket::default());
            let mut admitted = |second| {
                let now = Instant::ZERO + Duration::from_secs(second);
                (0..1000).map(|_| u32::from(bucket.take(now, limit))).sum::<u32>()
            };
            assert_eq!([admitted(1), admitted(2), admitted(3)], [at_once, each_second, each_second]);
        }
        assert_eq!(login_limit(0), None);
    }
}
