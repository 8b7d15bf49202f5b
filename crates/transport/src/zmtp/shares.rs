//! Limits how much of a socket each remote address may use, so that one client cannot use it up.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};

use tracing::warn;

use crate::net::Share;

/// A connection with fewer bytes waiting than this may always be sent more, even if other connections of its address do not read.
const SMALL: usize = 64 * 1024;

/// A remote address, as the unit that limits apply to. An IPv6 client has a whole network (/64), which counts as one address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Home(IpAddr);

impl From<SocketAddr> for Home {
    fn from(address: SocketAddr) -> Self {
        address.ip().into()
    }
}

impl From<IpAddr> for Home {
    fn from(address: IpAddr) -> Self {
        Self(match address.to_canonical() {
            IpAddr::V6(ip) => Ipv6Addr::from_bits(ip.to_bits() >> 64 << 64).into(),
            ip => ip,
        })
    }
}

#[derive(Debug, Default)]
struct AddressUsage {
    connections: usize,
    topics: usize,
    unread: usize,
    /// Whether it was logged that its connections are refused.
    is_full: bool,
}

/// What each address uses, and the share that it may use.
#[derive(Debug)]
pub struct Shares {
    share: Share,
    taken: HashMap<Home, AddressUsage>,
}

impl Shares {
    /// Lets each address use `share`.
    pub fn new(share: Share) -> Self {
        Self { share, taken: HashMap::new() }
    }

    /// Counts a connection. Returns false if the address has reached its limit. This is logged once, until all its connections have ended.
    pub fn connect(&mut self, home: Home) -> bool {
        let taken = self.taken.entry(home).or_default();
        let has_room = taken.connections < self.share.connections;
        taken.connections += usize::from(has_room);
        if !has_room && !std::mem::replace(&mut taken.is_full, true) {
            let connections = taken.connections;
            warn!(address = %home.0, connections, "new connections are refused: this address has reached its limit");
        }
        has_room
    }

    /// Ends a counted connection.
    pub fn disconnect(&mut self, home: Home) {
        self.change(home, |taken| {
            taken.connections -= 1;
            taken.is_full &= taken.connections > 0;
        });
    }

    /// Counts a subscription. Returns false if the address has reached its limit.
    pub(super) fn subscribe(&mut self, home: Home) -> bool {
        let taken = self.taken.entry(home).or_default();
        let has_room = taken.topics < self.share.topics;
        taken.topics += usize::from(has_room);
        has_room
    }

    pub(super) fn unsubscribe(&mut self, home: Home, topics: usize) {
        self.change(home, |taken| taken.topics -= topics);
    }

    /// Whether a connection of this address may hold more, if it holds `waiting` bytes already.
    pub(super) fn has_room(&self, home: Home, waiting: usize) -> bool {
        waiting < SMALL || self.taken.get(&home).is_none_or(|taken| taken.unread < self.share.unread_bytes)
    }

    /// Records that the bytes held for one connection changed from `before` to `now`.
    pub(super) fn waits(&mut self, home: Home, before: usize, now: usize) {
        if before != now {
            self.change(home, |taken| taken.unread = taken.unread + now - before);
        }
    }

    /// Changes what an address uses. An address that uses nothing is forgotten.
    fn change(&mut self, home: Home, change: impl FnOnce(&mut AddressUsage)) {
        let taken = self.taken.entry(home).or_default();
        change(taken);
        if taken.connections + taken.topics + taken.unread == 0 {
            self.taken.remove(&home);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn home(address: &str) -> Home {
        address.parse::<SocketAddr>().expect("an address").into()
    }

    #[test]
    fn an_ipv6_network_and_both_forms_of_an_ipv4_address_count_as_one() {
        assert_eq!(home("[2001:db8:1:2::1]:7"), home("[2001:db8:1:2:ffff::9]:8"));
        assert_ne!(home("[2001:db8:1:2::1]:7"), home("[2001:db8:1:3::1]:7"));
        assert_eq!(home("[::ffff:10.0.0.1]:7"), home("10.0.0.1:8"));
        assert_ne!(home("10.0.0.1:7"), home("10.0.0.2:7"));
    }

    #[test]
    fn the_share_of_an_address_is_limited_and_released() {
        let mut shares = Shares::new(Share { connections: 1, topics: 1, unread_bytes: 100_000 });
        let (one, other) = (home("10.0.0.1:7"), home("10.0.0.2:7"));
        for _ in 0..2 {
            assert!(shares.connect(one) && !shares.connect(one) && shares.connect(other));
            assert!(shares.subscribe(one) && !shares.subscribe(one) && shares.subscribe(other));
            shares.waits(one, 0, 100_000);
            assert!(
                !shares.has_room(one, 100_000) && shares.has_room(one, 0) && shares.has_room(other, 100_000)
            );
            shares.waits(one, 100_000, 0);
            for home in [one, other] {
                shares.unsubscribe(home, 1);
                shares.disconnect(home);
            }
            assert!(shares.taken.is_empty());
        }
    }
}
