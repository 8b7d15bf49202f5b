use std::borrow::Borrow;
use std::collections::HashMap;
use std::hash::Hash;
use std::time::Duration;

use papo_protocol::clock::Instant;

/// A rate limit: an average number of requests per second, and a burst.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RateLimit {
    /// The average time between two requests.
    interval: Duration,
    /// How far a burst may run ahead of that average.
    tolerance: Duration,
}

impl RateLimit {
    /// Creates a limit of `per_second` requests per second with bursts of `burst`. Returns `None`, which means no limit, if
    /// `per_second` is 0.
    pub fn new(per_second: u32, burst: u32) -> Option<Self> {
        if per_second == 0 { None } else { Some(Self::per_second(per_second, burst)) }
    }

    /// Creates a limit of `number` requests per second with bursts of `burst`.
    ///
    /// # Panics
    /// If `number` is 0.
    pub const fn per_second(number: u32, burst: u32) -> Self {
        Self::every(Duration::from_nanos(1_000_000_000 / number as u64), burst)
    }

    /// Creates a limit of one request in each `interval`, with bursts of `burst`.
    pub const fn every(interval: Duration, burst: u32) -> Self {
        let burst = if burst == 0 { 1 } else { burst };
        Self { interval, tolerance: Duration::from_nanos(interval.as_nanos() as u64 * burst as u64) }
    }

    /// Returns how long to wait after a refusal. After long requests, the next one may be refused again.
    pub fn pause(self) -> Duration {
        self.interval
    }
}

/// A token bucket, stored as the time at which it will be full again (the generic cell rate algorithm).
#[derive(Clone, Copy, Debug, Default)]
pub struct Bucket {
    full_at: Instant,
}

impl Bucket {
    /// Takes one token. Returns false if there is none.
    pub fn take(&mut self, now: Instant, limit: RateLimit) -> bool {
        self.take_many(now, limit, 1)
    }

    /// Takes several tokens. Returns false if there is none. If there are too few, the bucket goes into debt, so that no
    /// request is too long to ever pass.
    pub fn take_many(&mut self, now: Instant, limit: RateLimit, tokens: u32) -> bool {
        let full_at = self.full_at.max(now);
        let granted = (full_at + limit.interval).duration_since(now) <= limit.tolerance;
        if granted {
            self.full_at = full_at + limit.interval * tokens;
        }
        granted
    }
}

/// The most buckets that are remembered. Beyond that all are forgotten, which allows each another burst.
const MOST: usize = 100_000;

/// A token bucket for each key, such as an account or an address, all with the same limit.
#[derive(Debug)]
pub struct Buckets<K> {
    limit: RateLimit,
    buckets: HashMap<K, Bucket>,
}

impl<K: Eq + Hash> Buckets<K> {
    /// Creates the buckets, all full.
    pub fn new(limit: RateLimit) -> Self {
        Self { limit, buckets: HashMap::new() }
    }

    /// Counts a request. Returns false if its sender must [pause](RateLimit::pause).
    pub fn take<Q>(&mut self, now: Instant, whose: &Q) -> bool
    where
        K: Borrow<Q>,
        Q: Eq + Hash + ToOwned<Owned = K> + ?Sized,
    {
        if let Some(bucket) = self.buckets.get_mut(whose) {
            return bucket.take(now, self.limit);
        }
        if self.buckets.len() == MOST {
            self.buckets.clear();
        }
        self.buckets.entry(whose.to_owned()).or_default().take(now, self.limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: u64) -> Instant {
        Instant::ZERO + Duration::from_millis(millis)
    }

    #[test]
    fn a_burst_is_allowed_and_then_the_average_rate() {
        let limit = RateLimit::new(10, 3).unwrap();
        let mut bucket = Bucket::default();
        let granted = |bucket: &mut Bucket, now| (0..5).filter(|_| bucket.take(now, limit)).count();
        assert_eq!(granted(&mut bucket, at(5000)), 3);
        assert_eq!(granted(&mut bucket, at(5099)), 0);
        assert_eq!(granted(&mut bucket, at(5100)), 1);
        assert_eq!(granted(&mut bucket, at(9000)), 3);
    }

    #[test]
    fn the_limit_affects_only_the_key_that_exceeds_it() {
        let limit = RateLimit::per_second(10, 100);
        let mut buckets = Buckets::<String>::new(limit);
        assert_eq!((0..200).filter(|_| buckets.take(at(1000), "eva")).count(), 100);
        assert!(buckets.take(at(1000), "ana"));
        assert!(buckets.take(at(1000) + limit.pause(), "eva"));
    }

    #[test]
    fn long_requests_cost_more_but_are_allowed() {
        let limit = RateLimit::new(10, 3).unwrap();
        let mut bucket = Bucket::default();
        assert!(bucket.take_many(at(5000), limit, 20));
        assert!(!bucket.take(at(6700), limit));
        assert!(bucket.take(at(6800), limit));
    }

    #[test]
    fn zero_disables_the_limit() {
        assert_eq!(RateLimit::new(0, 3), None);
    }
}
