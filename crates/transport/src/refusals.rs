//! Connections that failed because their two sides have different keys.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tracing::warn;

/// What an operator can do about refused keys. Neither side knows which of the two has the right ones.
pub const KEYS_REMEDY: &str = "All services and tools need key files of the same set. If the keys were made anew, put the \
    earlier ones back, or restart every service with the new ones";

/// The shortest time between two warnings of one kind.
const QUIET: Duration = Duration::from_secs(10);
/// How many peers are remembered. Strangers may come from any number of addresses.
const MOST_PEERS: usize = 16;

/// The latest refusals of keys on all sockets of a [`crate::ZmqContext`]. Clones share them.
#[derive(Clone, Debug, Default)]
pub struct Refusals {
    ours: Arc<Mutex<Peers>>,
    theirs: Arc<Mutex<Peers>>,
}

impl Refusals {
    /// Returns the addresses that have refused the keys of this process `within` that time.
    #[must_use]
    pub fn of_our_keys(&self, within: Duration) -> Vec<String> {
        lock(&self.ours).within(Instant::now(), within)
    }

    /// Returns the hosts whose keys this process has refused `within` that time.
    #[must_use]
    pub fn of_their_keys(&self, within: Duration) -> Vec<String> {
        lock(&self.theirs).within(Instant::now(), within)
    }

    pub(crate) fn were_refused(&self, by: SocketAddr) {
        let Some(by) = lock(&self.ours).note(Instant::now(), by.to_string()) else { return };
        warn!(by, "our keys are refused. {KEYS_REMEDY}");
    }

    pub(crate) fn have_refused(&self, peer: SocketAddr, cause: &dyn Display) {
        // Each attempt comes from another port.
        let host = peer.ip().to_canonical().to_string();
        let Some(hosts) = lock(&self.theirs).note(Instant::now(), host) else { return };
        warn!(hosts, %cause, "refused the keys of a peer. {KEYS_REMEDY}");
    }
}

fn lock(peers: &Mutex<Peers>) -> MutexGuard<'_, Peers> {
    peers.lock().unwrap_or_else(PoisonError::into_inner)
}

#[derive(Debug, Default)]
struct Peers {
    last_seen: BTreeMap<String, Instant>,
    warned: Option<Instant>,
}

impl Peers {
    /// Returns the peers to warn of, if a warning is due.
    fn note(&mut self, now: Instant, peer: String) -> Option<String> {
        self.last_seen.insert(peer, now);
        if self.last_seen.len() > MOST_PEERS {
            let oldest = self.last_seen.iter().min_by_key(|(_, seen)| **seen)?.0.clone();
            self.last_seen.remove(&oldest);
        }
        if self.warned.is_some_and(|warned| now.duration_since(warned) < QUIET) {
            return None;
        }
        self.warned = Some(now);
        Some(self.within(now, QUIET).join(", "))
    }

    fn within(&self, now: Instant, within: Duration) -> Vec<String> {
        let recent = self.last_seen.iter().filter(|(_, seen)| now.duration_since(**seen) < within);
        recent.map(|(peer, _)| peer.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_refusal_is_reported_at_once_and_later_ones_together() {
        let (start, mut peers) = (Instant::now(), Peers::default());
        assert_eq!(peers.note(start, "a".to_owned()).as_deref(), Some("a"));
        assert_eq!(peers.note(start + QUIET / 2, "b".to_owned()), None);
        assert_eq!(peers.note(start + QUIET, "c".to_owned()).as_deref(), Some("b, c"));
        assert_eq!(peers.within(start + QUIET * 2, QUIET), [""; 0]);
    }

    #[test]
    fn only_the_latest_peers_are_remembered() {
        let (start, mut peers) = (Instant::now(), Peers::default());
        for number in 100..200 {
            peers.note(start + Duration::from_millis(number), number.to_string());
        }
        let latest: Vec<_> = (200 - MOST_PEERS..200).map(|number| number.to_string()).collect();
        assert_eq!(peers.within(start + QUIET, Duration::MAX), latest);
    }
}
