//! The one way in which memory is counted.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use papo_transport::Home;
use prometheus_client::metrics::counter::Counter;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::lease::{Lease, Ledger};

/// A part of a pool. Dropping it gives the part back.
pub(crate) type Permit = OwnedSemaphorePermit;

/// A fixed amount of memory, counted in bytes or in things of one size. Clones share it.
#[derive(Clone, Debug)]
pub(crate) struct Pool {
    size: usize,
    free: Arc<Semaphore>,
    ledger: Arc<Mutex<Ledger>>,
}

impl Pool {
    pub(crate) fn new(size: usize) -> Self {
        Self::counting_revocations(size, Counter::default())
    }

    pub(super) fn counting_revocations(size: usize, revoked: Counter) -> Self {
        Self {
            size,
            free: Arc::new(Semaphore::new(size)),
            ledger: Arc::new(Mutex::new(Ledger::new(revoked))),
        }
    }

    pub(crate) const fn size(&self) -> usize {
        self.size
    }

    pub(crate) fn used(&self) -> usize {
        self.size - self.free.available_permits()
    }

    pub(crate) fn is_full(&self) -> bool {
        self.used() == self.size
    }

    /// Whether more than half is used.
    pub(crate) fn is_scarce(&self) -> bool {
        self.used() > self.size / 2
    }

    /// Returns `None` if there is no room.
    pub(crate) fn try_take(&self, amount: usize) -> Option<Permit> {
        Arc::clone(&self.free).try_acquire_many_owned(amount.try_into().ok()?).ok()
    }

    /// Waits for room, in the order of arrival. An amount that is larger than the pool takes all of it.
    pub(crate) async fn take(&self, amount: usize) -> Permit {
        let amount = amount.min(self.size).try_into().unwrap_or(u32::MAX);
        Arc::clone(&self.free).acquire_many_owned(amount).await.expect("nobody closes it")
    }

    /// Returns a lease that holds nothing yet. Its first `allowance` bytes take nothing from the pool, and are never revoked.
    pub(crate) fn lease(&self, home: Home, allowance: usize) -> Lease {
        Lease::new(self.clone(), home, allowance)
    }

    pub(super) fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A pool for each key that has or awaits a permit.
#[derive(Debug)]
pub(crate) struct Shares<K> {
    each: usize,
    pub(super) open: Mutex<HashMap<K, Pool>>,
}

impl<K: Eq + Hash> Shares<K> {
    pub(crate) fn new(each: usize) -> Self {
        Self { each, open: Mutex::default() }
    }

    pub(crate) fn of(&self, key: K) -> Pool {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        open.retain(|_, pool| Arc::strong_count(&pool.free) > 1);
        open.entry(key).or_insert_with(|| Pool::new(self.each)).clone()
    }
}
