use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_service::{Bucket, RateLimit};

use super::requests::Key;

/// A connection that has been idle for this long may be forgotten.
const FORGET_AFTER: Duration = Duration::from_secs(600);

/// The number of connections in one generation, some 100 bytes each.
const GENERATION: usize = 50_000;

/// The state of a client's connection.
#[derive(Debug, Default)]
struct Connection {
    /// The highest index it was answered with.
    seen: Index,
    bucket: Bucket,
    /// Its writes that are not answered yet.
    open_writes: BTreeSet<Key>,
}

/// The state of all client connections, limited in time and number.
///
/// The broker does not learn when a client disconnects, so idle connections are forgotten. There are two generations. A
/// connection that is used moves to the young one. When the young generation is full or old enough, it replaces the old one,
/// and the connections left there are forgotten. Every step has the same cost, and a flood of new connections cannot displace
/// one that is in use.
#[derive(Debug)]
pub(crate) struct Connections {
    young: HashMap<Box<[u8]>, Connection>,
    old: HashMap<Box<[u8]>, Connection>,
    young_since: Instant,
    generation: usize,
    /// The highest index in any answer.
    latest: Index,
}

impl Connections {
    pub(crate) fn new() -> Self {
        Self::with_generation(GENERATION)
    }

    fn with_generation(generation: usize) -> Self {
        Self { young: HashMap::new(), old: HashMap::new(), young_since: Instant::ZERO, generation, latest: 0 }
    }

    /// Counts a request of this connection, once for each KiB that it has begun. Returns false if the connection exceeds `limit`.
    pub(crate) fn admit(&mut self, now: Instant, id: &[u8], bytes: usize, limit: Option<RateLimit>) -> bool {
        let connection = self.touch(now, id);
        let requests = u32::try_from(bytes.div_ceil(1024).max(1)).unwrap_or(u32::MAX);
        limit.is_none_or(|limit| connection.bucket.take_many(now, limit, requests))
    }

    /// Returns the highest index in any answer. Every later request at this broker sees the chat up to there.
    pub(crate) fn latest(&self) -> Index {
        self.latest
    }

    /// Returns the highest index in an answer to this connection, 0 if there is none. The next answer must reflect at least
    /// that (P5).
    pub(crate) fn seen(&self, id: &[u8]) -> Index {
        self.get(id).map_or(0, |connection| connection.seen)
    }

    /// Notes an answer to the connection that reflects `index`.
    pub(crate) fn answered(&mut self, now: Instant, id: &[u8], index: Index) {
        let connection = self.touch(now, id);
        connection.seen = connection.seen.max(index);
        self.latest = self.latest.max(index);
    }

    /// Notes that the log was restored from a backup and now ends at `index`. Returns true if this connection had seen more.
    pub(crate) fn set_back(&mut self, now: Instant, id: &[u8], index: Index) -> bool {
        self.latest = index;
        let connection = self.touch(now, id);
        let had_more = connection.seen > index;
        connection.seen = connection.seen.min(index);
        had_more
    }

    /// Notes a new write of this connection.
    pub(crate) fn writes(&mut self, now: Instant, id: &[u8], key: Key) {
        self.touch(now, id).open_writes.insert(key);
    }

    /// Returns the last unanswered write that this connection sent before `key`.
    pub(crate) fn write_before(&self, id: &[u8], key: Key) -> Option<Key> {
        self.get(id)?.open_writes.range(..key).next_back().copied()
    }

    /// Notes that a write of this connection was answered.
    pub(crate) fn written(&mut self, id: &[u8], key: Key) {
        if let Some(connection) = self.young.get_mut(id).or_else(|| self.old.get_mut(id)) {
            connection.open_writes.remove(&key);
        }
    }

    fn get(&self, id: &[u8]) -> Option<&Connection> {
        self.young.get(id).or_else(|| self.old.get(id))
    }

    fn touch(&mut self, now: Instant, id: &[u8]) -> &mut Connection {
        if !self.young.contains_key(id) {
            self.age(now);
            let connection = self.old.remove(id).unwrap_or_default();
            self.young.insert(id.into(), connection);
        }
        self.young.get_mut(id).expect("it is there or was just inserted")
    }

    fn age(&mut self, now: Instant) {
        if self.young.len() >= self.generation || now.duration_since(self.young_since) >= FORGET_AFTER {
            self.old = std::mem::take(&mut self.young);
            self.young_since = now;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(seconds: u64) -> Instant {
        Instant::ZERO + Duration::from_secs(seconds)
    }

    #[test]
    fn a_connection_never_reads_older_data_than_before() {
        let mut connections = Connections::new();
        connections.answered(seconds(1), b"a", 7);
        connections.answered(seconds(2), b"a", 5);
        assert_eq!(connections.seen(b"a"), 7);
        assert_eq!(connections.seen(b"b"), 0);
    }

    #[test]
    fn a_flood_of_connections_is_bounded_and_does_not_displace_one_in_use() {
        let mut connections = Connections::with_generation(10);
        connections.answered(seconds(1), b"in use", 7);
        for stranger in 0..1000u32 {
            connections.admit(seconds(2), &stranger.to_le_bytes(), 1, None);
            if stranger % 5 == 0 {
                connections.admit(seconds(2), b"in use", 1, None);
                assert_eq!(connections.seen(b"in use"), 7);
            }
            assert!(connections.young.len() + connections.old.len() <= 20);
        }
    }

    #[test]
    fn an_idle_connection_is_eventually_forgotten() {
        let mut connections = Connections::new();
        connections.answered(seconds(1), b"idle", 7);
        for turn in 1..=3 {
            connections.admit(seconds(turn * 700), &turn.to_le_bytes(), 1, None);
        }
        assert_eq!(connections.seen(b"idle"), 0);
        assert_eq!(connections.young.len() + connections.old.len(), 2);
    }

    #[test]
    fn each_connection_has_its_own_rate_limit() {
        let limit = RateLimit::new(1, 1);
        let mut connections = Connections::new();
        assert!(connections.admit(seconds(1), b"a", 1, limit));
        assert!(!connections.admit(seconds(1), b"a", 1, limit));
        assert!(connections.admit(seconds(1), b"b", 3000, limit));
        assert!(connections.admit(seconds(2), b"a", 1, limit));
        assert!(!connections.admit(seconds(3), b"b", 1, limit), "it had three KiB");
        assert!(connections.admit(seconds(4), b"b", 1, limit));
    }
}
