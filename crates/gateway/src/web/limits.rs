//! Limits for each address and for the whole process. Servidores enforce the limits for accounts.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum_server::Handle;
use papo_service::{Bucket, Buckets, Clock, RateLimit};
use papo_transport::{Home, Share, Shares};
use tokio::time::sleep;

use crate::GatewaySettings;

/// The login limit for each address: two per second, with bursts of twenty. All users in a school or an office may
/// share one address.
const LOGINS: RateLimit = RateLimit::per_second(2, 20);

/// The request limit for each page: a hundred per second, with bursts of two hundred. A page that sends faster is read more slowly, since
/// all pages share the gateway's connections to the brokers.
const REQUESTS: RateLimit = RateLimit::per_second(100, 200);

/// The limits and their state.
#[derive(Debug)]
pub(super) struct Limits {
    connections: usize,
    server: Handle<SocketAddr>,
    /// Each open page has a clone. The server does not count WebSockets.
    pages: Arc<()>,
    shares: Mutex<Shares>,
    clock: Clock,
    logins: Mutex<Buckets<Home>>,
}

/// A connection that counts for its address until this is dropped.
#[derive(Debug)]
pub(super) struct Place {
    home: Home,
    limits: Arc<Limits>,
}

/// An open page, which counts until this is dropped.
#[derive(Debug)]
pub(super) struct PagePlace {
    _place: Place,
    _page: Arc<()>,
}

impl Limits {
    /// Limits the connections to `server`, and those of each address.
    pub(super) fn new(settings: &GatewaySettings, server: Handle<SocketAddr>) -> Self {
        let per_address = settings.connections_per_address as usize;
        Self {
            connections: settings.connections as usize,
            server,
            pages: Arc::default(),
            shares: Mutex::new(Shares::new(Share::of_clients(per_address))),
            clock: Clock::start(),
            logins: Mutex::new(Buckets::new(LOGINS)),
        }
    }

    /// Whether there are more connections than allowed.
    pub(super) fn is_full(&self) -> bool {
        self.server.connection_count() + Arc::strong_count(&self.pages) - 1 > self.connections
    }

    /// Counts a connection. Returns `None` if its address has reached its limit.
    pub(super) fn take_place(self: &Arc<Self>, home: Home) -> Option<Place> {
        let has_room = lock(&self.shares).connect(home);
        has_room.then(|| Place { home, limits: Arc::clone(self) })
    }

    /// Like [`Limits::take_place`], for a page.
    pub(super) fn take_page_place(self: &Arc<Self>, home: Home) -> Option<PagePlace> {
        Some(PagePlace { _place: self.take_place(home)?, _page: Arc::clone(&self.pages) })
    }

    /// Counts a request of a page, and waits while the page is too fast.
    pub(super) async fn admit_request(&self, page: &mut Bucket) {
        while !page.take(self.clock.now().instant, REQUESTS) {
            sleep(REQUESTS.pause()).await;
        }
    }

    /// Counts a login. Returns false if there were too many from this address.
    pub(super) fn admits_login(&self, home: Home) -> bool {
        lock(&self.logins).take(self.clock.now().instant, &home)
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        lock(&self.limits.shares).disconnect(self.home);
    }
}

fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}
