//! The pushes that wait, and which one goes next. It does no I/O.
//!
//! A browser has one request in flight, so its pushes arrive in order. Every limit also exists for each push service, so
//! one that hangs leaves room for the others.

use std::collections::{BTreeMap, VecDeque};
use std::time::Instant;

use crate::Service;

const MAX_IN_FLIGHT: usize = 256;
const MAX_IN_FLIGHT_PER_SERVICE: usize = 64;
const MAX_WAITING: usize = 8192;
const MAX_WAITING_PER_SERVICE: usize = 4096;
const MAX_WAITING_PER_BROWSER: usize = 32;

/// The place of a push in the queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(crate) service: Service,
    /// The id of the subscription.
    pub(crate) browser: u64,
    pub(crate) topic: String,
}

#[derive(Debug)]
pub(crate) struct Queue<T> {
    services: BTreeMap<Service, ServiceQueue<T>>,
    waiting: usize,
    in_flight: usize,
}

#[derive(Debug)]
struct ServiceQueue<T> {
    /// The topics and pushes of each browser that is ready, paused or has a request in flight.
    browsers: BTreeMap<u64, VecDeque<(String, T)>>,
    ready: VecDeque<u64>,
    /// The browsers that wait for a retry, each with its time.
    paused: Vec<(Instant, u64)>,
    waiting: usize,
    in_flight: usize,
}

impl<T> Queue<T> {
    pub(crate) const fn new() -> Self {
        Self { services: BTreeMap::new(), waiting: 0, in_flight: 0 }
    }

    /// Adds a push, or replaces the one that waits with its topic. Returns false if there is no room.
    pub(crate) fn add(&mut self, Key { service, browser, topic }: Key, push: T) -> bool {
        let known = self.services.get_mut(&service);
        let of_service = known.as_ref().map_or(0, |queue| queue.waiting);
        if let Some(pushes) = known.and_then(|queue| queue.browsers.get_mut(&browser)) {
            if let Some((_, older)) = pushes.iter_mut().find(|(waiting, _)| *waiting == topic) {
                *older = push;
                return true;
            }
            if pushes.len() >= MAX_WAITING_PER_BROWSER {
                return false;
            }
        }
        if self.waiting >= MAX_WAITING || of_service >= MAX_WAITING_PER_SERVICE {
            return false;
        }
        let queue = self.services.entry(service).or_insert_with(|| ServiceQueue {
            browsers: BTreeMap::new(),
            ready: VecDeque::new(),
            paused: Vec::new(),
            waiting: 0,
            in_flight: 0,
        });
        let pushes = queue.browsers.entry(browser).or_insert_with(|| {
            queue.ready.push_back(browser);
            VecDeque::new()
        });
        pushes.push_back((topic, push));
        queue.waiting += 1;
        self.waiting += 1;
        true
    }

    /// Takes the next push to send, of the service with the fewest in flight. It is in flight until [`Queue::finish`].
    pub(crate) fn next(&mut self) -> Option<(Key, T)> {
        let services = self.services.iter_mut().filter(|(_, queue)| !queue.ready.is_empty());
        let (service, queue) = services.min_by_key(|(_, queue)| queue.in_flight)?;
        if self.in_flight >= MAX_IN_FLIGHT || queue.in_flight >= MAX_IN_FLIGHT_PER_SERVICE {
            return None;
        }
        let browser = queue.ready.pop_front()?;
        let (topic, push) = queue.browsers.get_mut(&browser)?.pop_front()?;
        queue.waiting -= 1;
        self.waiting -= 1;
        queue.in_flight += 1;
        self.in_flight += 1;
        Some((Key { service: service.clone(), browser, topic }, push))
    }

    /// Ends a request. A `retry` goes first at its time, unless a newer push has its topic.
    pub(crate) fn finish(&mut self, Key { service, browser, topic }: Key, retry: Option<(Instant, T)>) {
        let Some(queue) = self.services.get_mut(&service) else { return };
        let Some(pushes) = queue.browsers.get_mut(&browser) else { return };
        queue.in_flight -= 1;
        self.in_flight -= 1;
        if let Some((at, push)) = retry {
            if pushes.iter().all(|(waiting, _)| *waiting != topic) {
                pushes.push_front((topic, push));
                queue.waiting += 1;
                self.waiting += 1;
            }
            queue.paused.push((at, browser));
        } else if !pushes.is_empty() {
            queue.ready.push_back(browser);
        } else {
            queue.browsers.remove(&browser);
            if queue.browsers.is_empty() {
                self.services.remove(&service);
            }
        }
    }

    /// Ends the pauses that are over.
    pub(crate) fn resume(&mut self, now: Instant) {
        for queue in self.services.values_mut() {
            queue.ready.extend(queue.paused.extract_if(.., |(at, _)| *at <= now).map(|(_, browser)| browser));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn key(service: &str, browser: usize, topic: impl std::fmt::Display) -> Key {
        let service = format!("{service}.example:443").parse().expect("a service");
        Key { service, browser: browser as u64, topic: topic.to_string() }
    }

    fn start_all<T>(queue: &mut Queue<T>) -> Vec<(Key, T)> {
        std::iter::from_fn(|| queue.next()).collect()
    }

    #[test]
    fn a_service_that_hangs_leaves_room_for_the_others() {
        let mut queue = Queue::new();
        let added = (0..2 * MAX_WAITING).filter(|browser| queue.add(key("slow", *browser, "t"), ())).count();
        assert_eq!(added, MAX_WAITING_PER_SERVICE);
        assert_eq!(start_all(&mut queue).len(), MAX_IN_FLIGHT_PER_SERVICE);
        assert!(queue.add(key("fast", 0, "t"), ()));
        assert_eq!(start_all(&mut queue), [(key("fast", 0, "t"), ())]);
    }

    #[test]
    fn many_services_share_the_limits() {
        let mut queue = Queue::new();
        let add = |browser: &usize| queue.add(key(&format!("s{}", browser % 8), *browser, "t"), ());
        assert_eq!((0..2 * MAX_WAITING).filter(add).count(), MAX_WAITING);
        assert_eq!(start_all(&mut queue).len(), MAX_IN_FLIGHT);
    }

    #[test]
    fn a_browser_gets_one_push_at_a_time_and_the_newest_of_each_topic() {
        let mut queue = Queue::new();
        for (topic, text) in [("a", "old"), ("b", "other"), ("a", "new")] {
            assert!(queue.add(key("s", 1, topic), text));
        }
        for (topic, text) in [("a", "new"), ("b", "other")] {
            assert_eq!(start_all(&mut queue), [(key("s", 1, topic), text)]);
            queue.finish(key("s", 1, topic), None);
        }
        assert!(queue.services.is_empty() && queue.waiting + queue.in_flight == 0);
        let added = (0..100).filter(|topic| queue.add(key("s", 1, topic), "")).count();
        assert_eq!(added, MAX_WAITING_PER_BROWSER);
    }

    #[test]
    fn a_retry_waits_for_its_time_and_never_replaces_a_newer_push() {
        let (mut queue, now, key) = (Queue::new(), Instant::now(), key("s", 1, "a"));
        let later = now + Duration::from_secs(1);
        queue.add(key.clone(), "old");
        start_all(&mut queue);
        queue.finish(key.clone(), Some((later, "old")));
        queue.resume(now);
        assert_eq!(start_all(&mut queue), []);
        queue.resume(later);
        assert_eq!(start_all(&mut queue), [(key.clone(), "old")]);

        queue.add(key.clone(), "new");
        queue.finish(key.clone(), Some((later, "old")));
        queue.resume(later);
        assert_eq!(start_all(&mut queue), [(key.clone(), "new")]);
        queue.finish(key, None);
        assert_eq!(start_all(&mut queue), []);
    }
}
