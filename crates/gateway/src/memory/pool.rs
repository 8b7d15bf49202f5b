//! The memory of all requests in progress: their heads, bodies and unsent answers, and the same of pages' messages.
//!
//! Nobody waits for memory, because then slow senders could lock everybody out. Instead the address that holds the most loses its oldest
//! lease. An ordinary request ends within milliseconds, so it is rarely the oldest, even at the address of a flood.

use std::collections::{BTreeMap, HashMap};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use axum::body::Bytes;
use axum::http::Extensions;
use axum_server::ConnectionShutdown;
use papo_transport::Home;
use prometheus_client::metrics::counter::Counter;
use tokio::sync::Notify;

/// One lease counts for at most one part in this many, so that a very long answer does not revoke itself.
const LARGEST_PART: usize = 4;

/// The memory that all leases share.
#[derive(Debug)]
pub(crate) struct Budget {
    bytes: usize,
    revoked: Counter,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    used: usize,
    last_turn: u64,
    addresses: HashMap<Home, Address>,
}

#[derive(Debug, Default)]
struct Address {
    used: usize,
    /// The leases that hold any bytes, by turn.
    leases: BTreeMap<u64, (usize, Arc<Revocation>)>,
}

#[derive(Debug, Default)]
struct Revocation {
    has_happened: AtomicBool,
    waiters: Notify,
    connection: OnceLock<ConnectionShutdown>,
}

/// The memory of one request or page. It counts until the last clone is dropped.
#[derive(Clone, Debug)]
pub(crate) struct Lease(Arc<Holder>);

#[derive(Debug)]
struct Holder {
    budget: Arc<Budget>,
    home: Home,
    /// Its place in the order in which leases have begun to hold bytes.
    turn: AtomicU64,
    revocation: Arc<Revocation>,
}

impl Budget {
    pub(crate) fn new(bytes: usize, revoked: Counter) -> Self {
        Self { bytes, revoked, state: Mutex::default() }
    }

    /// Returns a lease that holds nothing yet.
    pub(crate) fn lease(self: &Arc<Self>, home: Home) -> Lease {
        let (turn, revocation) = Default::default();
        Lease(Arc::new(Holder { budget: Arc::clone(self), home, turn, revocation }))
    }
}

impl State {
    fn insert(&mut self, home: Home, turn: u64, bytes: usize, revocation: Arc<Revocation>) {
        let address = self.addresses.entry(home).or_default();
        address.leases.insert(turn, (bytes, revocation));
        address.used += bytes;
        self.used += bytes;
    }

    fn remove(&mut self, home: Home, turn: u64) -> Option<(usize, Arc<Revocation>)> {
        let address = self.addresses.get_mut(&home)?;
        let (bytes, revocation) = address.leases.remove(&turn)?;
        address.used -= bytes;
        self.used -= bytes;
        if address.leases.is_empty() {
            self.addresses.remove(&home);
        }
        Some((bytes, revocation))
    }

    fn revoke_one(&mut self) -> Option<()> {
        let (home, address) = self.addresses.iter().max_by_key(|(_, address)| address.used)?;
        let (_, revocation) = self.remove(*home, *address.leases.keys().next()?)?;
        revocation.has_happened.store(true, Ordering::SeqCst);
        revocation.waiters.notify_waiters();
        if let Some(connection) = revocation.connection.get() {
            connection.shutdown();
        }
        Some(())
    }
}

impl Holder {
    fn change(&self, change: impl FnOnce(usize) -> usize) {
        let Self { budget, home, turn, revocation } = self;
        let mut state = budget.state.lock().unwrap_or_else(PoisonError::into_inner);
        let before = state.remove(*home, turn.load(Ordering::Relaxed)).map_or(0, |(bytes, _)| bytes);
        let bytes = change(before).min(budget.bytes / LARGEST_PART);
        if bytes == 0 || revocation.has_happened.load(Ordering::SeqCst) {
            return;
        }
        if before == 0 {
            state.last_turn += 1;
            turn.store(state.last_turn, Ordering::Relaxed);
        }
        state.insert(*home, turn.load(Ordering::Relaxed), bytes, Arc::clone(revocation));
        while state.used > budget.bytes && state.revoke_one().is_some() {
            budget.revoked.inc();
        }
    }
}

impl Drop for Holder {
    fn drop(&mut self) {
        self.change(|_| 0);
    }
}

impl Lease {
    /// Returns the lease of a request.
    pub(crate) fn of(extensions: &Extensions) -> &Self {
        extensions.get().expect("the guard gives every request one")
    }

    /// Holds this many bytes from now on. That may revoke other leases, or this one.
    pub(crate) fn set(&self, bytes: usize) {
        self.0.change(|_| bytes);
    }

    /// Like [`Lease::set`], for further bytes.
    pub(crate) fn add(&self, bytes: usize) {
        self.0.change(|before| before + bytes);
    }

    /// Whether more than half of the budget is used.
    pub(crate) fn is_scarce(&self) -> bool {
        let budget = &self.0.budget;
        budget.state.lock().unwrap_or_else(PoisonError::into_inner).used > budget.bytes / 2
    }

    /// Waits until the holder must free its memory.
    pub(crate) async fn revoked(&self) {
        // Created first, so that it also hears of a revocation that follows the check.
        let notified = self.0.revocation.waiters.notified();
        if !self.0.revocation.has_happened.load(Ordering::SeqCst) {
            notified.await;
        }
    }

    /// Closes the connection if the lease is revoked later. Nothing else frees what waits in the connection's own buffers.
    pub(crate) fn close_when_revoked(&self, connection: ConnectionShutdown) {
        self.0.revocation.connection.get_or_init(|| connection);
    }

    /// Returns the same bytes, which keep the lease until they are sent.
    pub(crate) fn attach(self, bytes: Bytes) -> Bytes {
        struct Leased {
            bytes: Bytes,
            _lease: Lease,
        }
        impl AsRef<[u8]> for Leased {
            fn as_ref(&self) -> &[u8] {
                &self.bytes
            }
        }
        Bytes::from_owner(Leased { bytes, _lease: self })
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use futures::FutureExt;

    use super::*;

    fn take(budget: &Arc<Budget>, host: u8, bytes: usize) -> Lease {
        let lease = budget.lease(IpAddr::from([192, 0, 2, host]).into());
        lease.set(bytes);
        lease
    }

    fn is_revoked(lease: &Lease) -> bool {
        lease.revoked().now_or_never().is_some()
    }

    #[test]
    fn the_address_that_holds_the_most_loses_its_oldest_lease() {
        let budget = Arc::new(Budget::new(100, Counter::default()));
        let (slow, idle) = (take(&budget, 1, 20), take(&budget, 2, 0));
        let flood: Vec<_> = (0..6).map(|_| take(&budget, 2, 20)).collect();
        assert_eq!(
            flood.iter().map(is_revoked).collect::<Vec<_>>(),
            [true, true, false, false, false, false]
        );
        flood[0].add(20);
        assert_eq!(budget.revoked.get(), 2, "a revoked lease takes nothing any more");
        idle.add(1);
        assert!(is_revoked(&flood[2]) && !is_revoked(&idle) && !is_revoked(&slow));
    }

    #[test]
    fn an_answer_counts_until_it_is_sent_however_long_it_is() {
        let budget = Arc::new(Budget::new(100, Counter::default()));
        let answer = take(&budget, 1, 1000).attach(Bytes::from_static(b"ok"));
        assert_eq!((&answer[..], budget.state.lock().unwrap().used), (&b"ok"[..], 25));
        drop(answer);
        let state = budget.state.lock().unwrap();
        assert_eq!((state.used, state.addresses.len(), budget.revoked.get()), (0, 0, 0));
    }
}
