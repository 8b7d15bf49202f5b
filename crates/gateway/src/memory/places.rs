//! How many transfers run at once. Further ones wait in turn, without a buffer.

use std::time::Duration;

use papo_transport::Home;
use tokio::time::timeout;

use super::{Permit, Pool, Shares};

/// The places for one kind of transfer. One bearer gets a quarter of them and one address half, so that their slow transfers leave
/// room for everybody else.
#[derive(Debug)]
pub(crate) struct Places {
    all: Pool,
    by_bearer: Shares<blake3::Hash>,
    by_address: Shares<Home>,
}

/// A transfer counts until this is dropped.
#[derive(Debug)]
pub(crate) struct Place {
    _permits: [Permit; 3],
}

impl Places {
    pub(crate) fn new(count: usize) -> Self {
        Self { all: Pool::new(count), by_bearer: Shares::new(count / 4), by_address: Shares::new(count / 2) }
    }

    /// Waits for a place, for at most `patience`.
    pub(crate) async fn take(&self, bearer: &str, home: Home, patience: Duration) -> Option<Place> {
        let wait = async {
            // The narrowest first, so that a transfer that waits for its own kind holds nothing that others need.
            let own = self.by_bearer.of(blake3::hash(bearer.as_bytes())).take(1).await;
            let address = self.by_address.of(home).take(1).await;
            Place { _permits: [own, address, self.all.take(1).await] }
        };
        timeout(patience, wait).await.ok()
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    #[tokio::test]
    async fn neither_a_bearer_nor_an_address_takes_all_places() {
        let places = Places::new(4);
        let take = async |bearer: &str, host: u8| {
            places.take(bearer, IpAddr::from([192, 0, 2, host]).into(), Duration::ZERO).await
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
