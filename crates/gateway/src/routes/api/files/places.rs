//! How many transfers run at once. Further ones wait in turn, without a buffer.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use papo_client::Reason;
use papo_transport::Home;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use crate::routes::refused::Refused;

/// The places for one kind of transfer. One bearer gets a quarter of them and one address half, so that their slow transfers leave
/// room for everybody else.
#[derive(Debug)]
pub(super) struct Places {
    all: Arc<Semaphore>,
    by_bearer: Shares<blake3::Hash>,
    by_address: Shares<Home>,
}

/// A transfer counts until this is dropped.
#[derive(Debug)]
pub(super) struct Place {
    _permits: [OwnedSemaphorePermit; 3],
}

/// A semaphore for each key that has or awaits a place.
#[derive(Debug)]
struct Shares<K> {
    each: usize,
    open: Mutex<HashMap<K, Weak<Semaphore>>>,
}

impl Places {
    pub(super) fn new(count: usize) -> Self {
        Self {
            all: Arc::new(Semaphore::new(count)),
            by_bearer: Shares { each: count / 4, open: Mutex::default() },
            by_address: Shares { each: count / 2, open: Mutex::default() },
        }
    }

    /// Waits for a place, for at most `patience`.
    pub(super) async fn take(&self, bearer: &str, home: Home, patience: Duration) -> Result<Place, Refused> {
        let wait = async {
            // The narrowest first, so that a transfer that waits for its own kind holds nothing that others need.
            let own = acquire(&self.by_bearer.of(blake3::hash(bearer.as_bytes()))).await;
            let address = acquire(&self.by_address.of(home)).await;
            Place { _permits: [own, address, acquire(&self.all).await] }
        };
        timeout(patience, wait).await.map_err(|_| {
            Refused::new(
                Reason::RateLimited,
                "Too many files are being transferred at once. Try again.",
                "Há arquivos demais sendo transferidos ao mesmo tempo. Tente de novo.",
            )
        })
    }
}

impl<K: Eq + Hash> Shares<K> {
    fn of(&self, key: K) -> Arc<Semaphore> {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        open.get(&key).and_then(Weak::upgrade).unwrap_or_else(|| {
            open.retain(|_, share| share.strong_count() > 0);
            let share = Arc::new(Semaphore::new(self.each));
            open.insert(key, Arc::downgrade(&share));
            share
        })
    }
}

pub(super) async fn acquire(semaphore: &Arc<Semaphore>) -> OwnedSemaphorePermit {
    Arc::clone(semaphore).acquire_owned().await.expect("nobody closes it")
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    #[tokio::test]
    async fn neither_a_bearer_nor_an_address_takes_all_places() {
        let places = Places::new(4);
        let take = async |bearer: &str, host: u8| {
            places.take(bearer, IpAddr::from([192, 0, 2, host]).into(), Duration::ZERO).await.ok()
        };
        let mut taken = Vec::new();
        let asked = [("a", 1), ("a", 2), ("b", 1), ("c", 1), ("c", 2), ("d", 3), ("e", 4)];
        for (bearer, host) in asked {
            taken.push(take(bearer, host).await);
        }
        let granted: Vec<_> = taken.iter().map(Option::is_some).collect();
        assert_eq!(granted, [true, false, true, false, true, true, false]);
        taken.clear();
        assert!(take("e", 4).await.is_some());
        assert_eq!(places.by_bearer.open.lock().unwrap().len(), 1);
    }
}
