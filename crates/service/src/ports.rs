//! The port of each service of `papo local`.

use std::net::{Ipv4Addr, SocketAddr};
use std::ops::RangeInclusive;

/// The lowest default port: the proxy's, for publishers.
const LOWEST: u16 = 5555;

/// The distance between two brokers, or two proxies. It leaves room for the ports of all possible servidores.
const APART: u16 = 200;

/// The default ports, shifted so that `lowest` is the lowest. Services are numbered from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ports {
    lowest: u16,
}

impl Ports {
    /// The default ports.
    pub const USUAL: Self = Self::new(LOWEST);
    /// What the lowest port may be, so that all others exist.
    pub const RANGE: RangeInclusive<i64> = 1024..=60_000;

    /// The ports from `lowest` on, which must be in [`Ports::RANGE`].
    pub const fn new(lowest: u16) -> Self {
        Self { lowest }
    }

    /// The value of `--ports`.
    pub const fn lowest(self) -> u16 {
        self.lowest
    }

    /// The address of proxy `number` for servidores.
    pub fn proxy_publishers(self, number: u16) -> SocketAddr {
        self.at(5555 + APART * (number - 1))
    }

    /// The address of proxy `number` for clients.
    pub fn proxy_subscribers(self, number: u16) -> SocketAddr {
        self.at(5556 + APART * (number - 1))
    }

    /// The address of broker `number` for clients.
    pub fn broker_clients(self, number: u16) -> SocketAddr {
        self.at(5557 + APART * (number - 1))
    }

    /// The address of broker `number` for servidores.
    pub fn broker_servidores(self, number: u16) -> SocketAddr {
        self.at(5558 + APART * (number - 1))
    }

    /// The address of the referencia.
    pub fn referencia(self) -> SocketAddr {
        self.at(5560)
    }

    /// The address of servidor `number` for other servidores and for `papo members`.
    pub fn servidor(self, number: u16) -> SocketAddr {
        self.at(5570 + 10 * number)
    }

    /// The address at which servidor `number` publishes its log.
    pub fn replication(self, number: u16) -> SocketAddr {
        self.at(5571 + 10 * number)
    }

    /// The default address for browsers: port 8080, unless the other ports were moved.
    pub fn web(self) -> SocketAddr {
        let port = if self.lowest == LOWEST { 8080 } else { self.at(5559).port() };
        SocketAddr::from((Ipv4Addr::LOCALHOST, port))
    }

    /// The shifted address of a default port.
    fn at(self, port: u16) -> SocketAddr {
        SocketAddr::from((Ipv4Addr::LOCALHOST, self.lowest + (port - LOWEST)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all(ports: Ports) -> Vec<u16> {
        let pairs = (1..=9).flat_map(|n| {
            [
                ports.proxy_publishers(n),
                ports.proxy_subscribers(n),
                ports.broker_clients(n),
                ports.broker_servidores(n),
                ports.servidor(n),
                ports.replication(n),
            ]
        });
        pairs.chain([ports.referencia(), ports.web()]).map(|address| address.port()).collect()
    }

    #[test]
    fn the_first_service_of_each_kind_has_its_standard_port() {
        let ports = Ports::new(LOWEST);
        let first = [
            ports.proxy_publishers(1),
            ports.proxy_subscribers(1),
            ports.broker_clients(1),
            ports.broker_servidores(1),
            ports.referencia(),
            ports.servidor(1),
            ports.replication(1),
        ];
        assert_eq!(first.map(|address| address.port()), [5555, 5556, 5557, 5558, 5560, 5580, 5581]);
    }

    #[test]
    fn ports_are_valid_and_unique_for_every_lowest_port() {
        for lowest in [1024, LOWEST, 60_000] {
            let mut ports = all(Ports::new(lowest));
            let count = ports.len();
            ports.sort_unstable();
            ports.dedup();
            assert_eq!(ports.len(), count);
            assert_eq!(ports[0], lowest);
        }
    }
}
