//! Memory that its pool can take back.
//!
//! Nobody waits for a lease, because then slow senders could lock everybody out. Instead the address that holds the most loses its oldest
//! lease. An ordinary request ends within milliseconds, so it is rarely the oldest, even at the address of a flood.

use std::collections::{BTreeMap, HashMap};
use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use axum::body::Bytes;
use axum::http::Extensions;
use axum_server::ConnectionShutdown;
use papo_transport::Home;
use prometheus_client::metrics::counter::Counter;
use tokio::sync::Notify;

use super::figures::LARGEST_PART;
use super::{Permit, Pool};

/// The address of leases that count for no client.
pub(super) const NOBODY: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

/// The leases that have a part of one pool.
#[derive(Debug)]
pub(super) struct Ledger {
    last_turn: u64,
    addresses: HashMap<Home, Address>,
    revoked: Counter,
}

#[derive(Debug, Default)]
struct Address {
    used: usize,
    /// By turn.
    leases: BTreeMap<u64, Entry>,
}

#[derive(Debug)]
struct Entry {
    bytes: usize,
    /// `None` while room is being made.
    permit: Option<Permit>,
    revocation: Arc<Revocation>,
}

#[derive(Debug, Default)]
struct Revocation {
    has_happened: AtomicBool,
    waiters: Notify,
    connection: OnceLock<ConnectionShutdown>,
}

/// The memory of one request, page, event stream or connection. It counts until the last clone is dropped.
#[derive(Clone, Debug)]
pub(crate) struct Lease(Arc<Holder>);

/// Bytes of a lease that count until this is dropped.
#[derive(Debug)]
#[must_use]
pub(crate) struct Held {
    lease: Lease,
    bytes: usize,
}

#[derive(Debug)]
struct Holder {
    pool: Pool,
    allowance: usize,
    /// Locked before the ledger.
    claim: Mutex<Claim>,
    revocation: Arc<Revocation>,
}

#[derive(Clone, Copy, Debug)]
struct Claim {
    home: Home,
    /// Its place in the order in which leases have entered the ledger.
    turn: u64,
    /// The bytes of [`Lease::set`] and [`Lease::add`].
    own: usize,
    /// The bytes of all that is [`Held`].
    held: usize,
}

impl Ledger {
    pub(super) fn new(revoked: Counter) -> Self {
        Self { last_turn: 0, addresses: HashMap::new(), revoked }
    }

    /// Revokes leases until the entry has its permit, or is revoked itself.
    fn insert(&mut self, pool: &Pool, home: Home, turn: u64, entry: Entry) {
        let address = self.addresses.entry(home).or_default();
        address.used += entry.bytes;
        address.leases.insert(turn, entry);
        while let Some(entry) = self.addresses.get_mut(&home).and_then(|it| it.leases.get_mut(&turn)) {
            entry.permit = pool.try_take(entry.bytes);
            if entry.permit.is_some() {
                break;
            }
            self.revoke_one();
        }
    }

    fn remove(&mut self, home: Home, turn: u64) -> Option<Entry> {
        let address = self.addresses.get_mut(&home)?;
        let entry = address.leases.remove(&turn)?;
        address.used -= entry.bytes;
        if address.leases.is_empty() {
            self.addresses.remove(&home);
        }
        Some(entry)
    }

    fn revoke_one(&mut self) -> Option<()> {
        let (home, address) = self.addresses.iter().max_by_key(|(_, address)| address.used)?;
        let revocation = self.remove(*home, *address.leases.keys().next()?)?.revocation;
        revocation.has_happened.store(true, Ordering::SeqCst);
        revocation.waiters.notify_waiters();
        if let Some(connection) = revocation.connection.get() {
            connection.shutdown();
        }
        self.revoked.inc();
        Some(())
    }
}

impl Holder {
    fn claim(&self) -> MutexGuard<'_, Claim> {
        self.claim.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The bytes that a claim takes from the pool.
    fn cost(&self, claim: &Claim) -> usize {
        (claim.own + claim.held).saturating_sub(self.allowance).min(self.pool.size() / LARGEST_PART)
    }

    fn change(&self, change: impl FnOnce(&mut Claim)) {
        let mut claim = self.claim();
        let before = *claim;
        change(&mut claim);
        let bytes = self.cost(&claim);
        let has_moved = claim.home != before.home;
        if bytes == self.cost(&before) && !has_moved {
            return;
        }
        let mut ledger = self.pool.ledger();
        let is_new = ledger.remove(before.home, before.turn).is_none();
        if bytes == 0 || self.revocation.has_happened.load(Ordering::SeqCst) {
            return;
        }
        if is_new || has_moved {
            ledger.last_turn += 1;
            claim.turn = ledger.last_turn;
        }
        let entry = Entry { bytes, permit: None, revocation: Arc::clone(&self.revocation) };
        ledger.insert(&self.pool, claim.home, claim.turn, entry);
    }
}

impl Drop for Holder {
    fn drop(&mut self) {
        self.change(|claim| claim.own = 0);
    }
}

impl Held {
    pub(crate) fn resize(&mut self, bytes: usize) {
        let before = std::mem::replace(&mut self.bytes, bytes);
        if before != bytes {
            self.lease.0.change(|claim| claim.held = claim.held - before + bytes);
        }
    }

    pub(crate) const fn bytes(&self) -> usize {
        self.bytes
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        self.resize(0);
    }
}

impl Lease {
    pub(super) fn new(pool: Pool, home: Home, allowance: usize) -> Self {
        let claim = Mutex::new(Claim { home, turn: 0, own: 0, held: 0 });
        Self(Arc::new(Holder { pool, allowance, claim, revocation: Arc::default() }))
    }

    /// Returns a lease that is never revoked, for memory that no client can hold by stalling.
    pub(crate) fn unlimited() -> Self {
        Pool::new(0).lease(NOBODY.into(), usize::MAX)
    }

    /// Returns the lease of a request.
    pub(crate) fn of(extensions: &Extensions) -> &Self {
        extensions.get().expect("its charge gives every request one")
    }

    /// Counts this many bytes from now on, besides those that are [`Held`]. That may revoke other leases, or this one.
    pub(crate) fn set(&self, bytes: usize) {
        self.0.change(|claim| claim.own = bytes);
    }

    /// Like [`Lease::set`], for further bytes.
    pub(crate) fn add(&self, bytes: usize) {
        self.0.change(|claim| claim.own += bytes);
    }

    /// Counts further bytes until the result is dropped.
    pub(crate) fn hold(&self, bytes: usize) -> Held {
        let mut held = Held { lease: self.clone(), bytes: 0 };
        held.resize(bytes);
        held
    }

    /// Counts for this address from now on. If that is another one, the lease is its newest.
    pub(super) fn move_to(&self, home: Home) {
        self.0.change(|claim| claim.home = home);
    }

    /// Whether the lease is beyond its allowance while its pool is scarce.
    pub(crate) fn is_scarce(&self) -> bool {
        self.0.pool.is_scarce() && self.0.cost(&self.0.claim()) > 0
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
    use futures::FutureExt;

    use super::*;

    fn take(pool: &Pool, host: u8, bytes: usize) -> Lease {
        let lease = pool.lease(IpAddr::from([192, 0, 2, host]).into(), 0);
        lease.set(bytes);
        lease
    }

    fn is_revoked(lease: &Lease) -> bool {
        lease.revoked().now_or_never().is_some()
    }

    #[test]
    fn the_address_that_holds_the_most_loses_its_oldest_lease() {
        let pool = Pool::new(100);
        let (slow, idle) = (take(&pool, 1, 20), take(&pool, 2, 0));
        let flood: Vec<_> = (0..6).map(|_| take(&pool, 2, 20)).collect();
        assert_eq!(
            flood.iter().map(is_revoked).collect::<Vec<_>>(),
            [true, true, false, false, false, false]
        );
        flood[0].add(20);
        assert_eq!(pool.ledger().revoked.get(), 2, "a revoked lease takes nothing any more");
        idle.add(1);
        assert!(is_revoked(&flood[2]) && !is_revoked(&idle) && !is_revoked(&slow));
    }

    #[test]
    fn the_parts_of_a_lease_share_its_allowance() {
        let pool = Pool::new(100);
        let lease = pool.lease(NOBODY.into(), 10);
        let mut first = lease.hold(8);
        assert_eq!(pool.used(), 0);
        let second = lease.hold(1000);
        assert_eq!(pool.used(), 25);
        first.resize(15);
        lease.set(1);
        drop(second);
        assert_eq!(pool.used(), 6);
        drop(lease);
        drop(first);
        assert_eq!(pool.used(), 0);
    }

    #[test]
    fn a_lease_is_revoked_only_beyond_its_allowance() {
        let pool = Pool::new(100);
        let _all = pool.try_take(100);
        let lease = pool.lease(NOBODY.into(), 10);
        lease.set(10);
        assert!(!lease.is_scarce() && !is_revoked(&lease));
        lease.add(1);
        assert!(lease.is_scarce() && is_revoked(&lease));
    }

    #[test]
    fn a_moved_lease_is_the_newest_of_its_new_address() {
        let pool = Pool::new(100);
        let leases = [1, 2, 3, 4].map(|host| take(&pool, host, 25));
        leases[2].move_to(NOBODY.into());
        leases[0].move_to(NOBODY.into());
        let _newcomer = take(&pool, 5, 1);
        assert_eq!(leases.each_ref().map(is_revoked), [false, false, true, false]);
    }

    #[test]
    fn an_answer_counts_until_it_is_sent_however_long_it_is() {
        let pool = Pool::new(100);
        let answer = take(&pool, 1, 1000).attach(Bytes::from_static(b"ok"));
        assert_eq!((&answer[..], pool.used()), (&b"ok"[..], 25));
        drop(answer);
        let ledger = pool.ledger();
        assert_eq!((pool.used(), ledger.addresses.len(), ledger.revoked.get()), (0, 0, 0));
    }
}
