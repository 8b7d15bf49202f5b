//! Admits as many pages and event streams as the gateway can hold.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use papo_service::Metrics;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;
use tokio::sync::Semaphore;

use super::capacity::{Capacity, USUAL_STATE};
use super::fan_out::FanOut;
use super::pool::Budget;
use crate::feed::arrivals::Arrivals;

/// By how many bytes the pages of a full gateway may grow, all together, before one has to leave.
const GROWTH: usize = 2 * 1024 * 1024;
/// How many repetitions of `presence` may be open with their names. Each is as large as a page, and in an outage all pages have one.
const REPETITIONS: usize = 128;

/// The places for pages and event streams, and the memory for requests.
#[derive(Debug)]
pub(crate) struct Admission {
    pub(crate) room: Arc<Room>,
    pub(crate) arrivals: Arrivals,
    pub(crate) fan_out: FanOut,
    pub(crate) budget: Arc<Budget>,
    /// For the tables of HTTP/2 connections.
    pub(crate) tables: Arc<Budget>,
    /// For the repetitions of `presence`.
    pub(crate) repetitions: Arc<Semaphore>,
    turned_away: Counter,
}

/// The memory that pages, event streams and other connections share.
#[derive(Debug)]
pub(crate) struct Room {
    capacity: Capacity,
    usage: Mutex<Usage>,
    limit: Gauge,
}

#[derive(Debug, Default)]
struct Usage {
    sessions: usize,
    streams: usize,
    bytes: usize,
}

/// A page or an event stream, which counts until this is dropped.
#[derive(Debug)]
pub(crate) struct Admitted {
    room: Arc<Room>,
    bytes: usize,
    is_stream: bool,
}

impl Admission {
    pub(crate) fn new(capacity: Capacity, metrics: &Metrics) -> Self {
        let limit = metrics.gauge("session_limit", "The most pages and event streams that it admits");
        let turned_away = metrics.counter("turned_away", "Requests refused because the gateway was full");
        Self {
            room: Room::new(capacity, limit),
            arrivals: Arrivals::new(),
            fan_out: FanOut::new(capacity.request_bytes() / 4),
            budget: Arc::new(Budget::new(capacity.request_bytes(), turned_away.clone())),
            // Closing an idle connection turns nobody away, so it is not counted.
            tables: Arc::new(Budget::new(capacity.request_bytes(), Counter::default())),
            repetitions: Arc::new(Semaphore::new(REPETITIONS)),
            turned_away,
        }
    }

    /// Takes the place of a usual page. Returns `None` if there is none.
    pub(crate) fn admit_page(&self) -> Option<Admitted> {
        self.room.admit(false).ok_or_else(|| self.count_refusal()).ok()
    }

    /// The same for an event stream.
    pub(crate) fn admit_stream(&self) -> Option<Admitted> {
        self.room.admit(true).ok_or_else(|| self.count_refusal()).ok()
    }

    pub(crate) fn count_refusal(&self) {
        self.turned_away.inc();
    }
}

impl Room {
    fn new(capacity: Capacity, limit: Gauge) -> Arc<Self> {
        limit.set(capacity.pages as i64);
        Arc::new(Self { capacity, usage: Mutex::default(), limit })
    }

    /// How many HTTP connections fit beside the open pages. Those of event streams are among them.
    pub(crate) fn connections(&self) -> usize {
        let usage = self.usage();
        (self.capacity.connections + usage.streams).saturating_sub(usage.bytes / self.capacity.stream_bytes())
    }

    fn admit(self: &Arc<Self>, is_stream: bool) -> Option<Admitted> {
        let (capacity, mut usage) = (self.capacity, self.usage());
        let bytes = if is_stream { capacity.stream_bytes() } else { capacity.page_bytes(USUAL_STATE) };
        if usage.sessions >= capacity.pages || usage.bytes + bytes > capacity.session_bytes {
            return None;
        }
        usage.sessions += 1;
        usage.streams += usize::from(is_stream);
        usage.bytes += bytes;
        self.show(&usage);
        Some(Admitted { room: Arc::clone(self), bytes, is_stream })
    }

    /// Large pages and streams lower the limit, so that it always tells how full the gateway is.
    fn show(&self, usage: &Usage) {
        let more =
            self.capacity.session_bytes.saturating_sub(usage.bytes) / self.capacity.page_bytes(USUAL_STATE);
        self.limit.set((usage.sessions + more).min(self.capacity.pages) as i64);
    }

    fn usage(&self) -> MutexGuard<'_, Usage> {
        self.usage.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Admitted {
    /// Notes the bytes that a page's conversations and watched people take. Returns false if it has outgrown the gateway.
    pub(crate) fn resize(&mut self, state: usize) -> bool {
        let (capacity, mut usage) = (self.room.capacity, self.room.usage());
        let bytes = capacity.page_bytes(state);
        let all = usage.bytes + bytes - self.bytes;
        let fits = all <= capacity.session_bytes + GROWTH;
        if fits {
            (self.bytes, usage.bytes) = (bytes, all);
            self.room.show(&usage);
        }
        fits
    }
}

impl Drop for Admitted {
    fn drop(&mut self) {
        let mut usage = self.room.usage();
        usage.sessions -= 1;
        usage.streams -= usize::from(self.is_stream);
        usage.bytes -= self.bytes;
        self.room.show(&usage);
    }
}

#[cfg(test)]
mod tests {
    use std::iter::from_fn;

    use super::*;

    #[test]
    fn pages_streams_and_connections_share_one_memory() {
        let capacity = Capacity::of(128 << 20, false);
        let room = Room::new(capacity, Gauge::default());
        let streams: Vec<_> = from_fn(|| room.admit(true)).collect();
        assert_eq!((streams.len() / 100, room.connections()), (10, capacity.connections));
        assert!(room.admit(false).is_none() && room.limit.get() == streams.len() as i64);
        drop(streams);

        let mut pages: Vec<_> = from_fn(|| room.admit(false)).collect();
        assert_eq!((pages.len(), room.connections() / 10), (capacity.pages, 25));
        assert!(pages[0].resize(GROWTH / 2));
        pages.pop();
        assert!(room.admit(false).is_none(), "the large page has taken that place");
        assert!(!pages[1].resize(GROWTH) && pages[2].resize(USUAL_STATE + 1));
        pages.drain(..3);
        assert_eq!(room.limit.get(), capacity.pages as i64);
    }
}
