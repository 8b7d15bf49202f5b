//! Admits as many pages and event streams as the gateway can hold.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use prometheus_client::metrics::gauge::Gauge;

use super::figures::{GROWTH, USUAL_STATE};
use super::{Capacity, Permit, Pool};

/// The memory that pages, event streams and other connections share.
#[derive(Debug)]
pub(super) struct Room {
    capacity: Capacity,
    /// Its last [`GROWTH`] bytes are only for pages that are open already.
    pool: Pool,
    sessions: AtomicUsize,
    streams: AtomicUsize,
    limit: Gauge,
}

/// A page or an event stream, which counts until this is dropped.
#[derive(Debug)]
pub(crate) struct Admitted {
    room: Arc<Room>,
    permit: Permit,
    is_stream: bool,
}

impl Room {
    pub(super) fn new(capacity: Capacity, limit: Gauge) -> Arc<Self> {
        limit.set(capacity.pages as i64);
        let pool = Pool::new(capacity.session_bytes + GROWTH);
        Arc::new(Self { capacity, pool, sessions: AtomicUsize::new(0), streams: AtomicUsize::new(0), limit })
    }

    pub(super) fn connections(&self) -> usize {
        let taken = self.pool.used() / self.capacity.stream_bytes();
        (self.capacity.connections + self.streams.load(Ordering::Relaxed)).saturating_sub(taken)
    }

    pub(super) fn admit(self: &Arc<Self>, is_stream: bool) -> Option<Admitted> {
        let capacity = self.capacity;
        let bytes = if is_stream { capacity.stream_bytes() } else { capacity.page_bytes(USUAL_STATE) };
        if self.sessions.load(Ordering::Relaxed) >= capacity.pages || bytes > self.free_for_newcomers() {
            return None;
        }
        let permit = self.pool.try_take(bytes)?;
        self.sessions.fetch_add(1, Ordering::Relaxed);
        self.streams.fetch_add(is_stream.into(), Ordering::Relaxed);
        self.show();
        Some(Admitted { room: Arc::clone(self), permit, is_stream })
    }

    fn free_for_newcomers(&self) -> usize {
        self.capacity.session_bytes.saturating_sub(self.pool.used())
    }

    /// Large pages and streams lower the limit, so that it always tells how full the gateway is.
    fn show(&self) {
        let more = self.free_for_newcomers() / self.capacity.page_bytes(USUAL_STATE);
        self.limit.set((self.sessions.load(Ordering::Relaxed) + more).min(self.capacity.pages) as i64);
    }
}

impl Admitted {
    /// Notes the bytes that a page's conversations and watched people take. Returns false if it has outgrown the gateway.
    pub(crate) fn resize(&mut self, state: usize) -> bool {
        self.set(self.room.capacity.page_bytes(state))
    }

    fn set(&mut self, bytes: usize) -> bool {
        let before = self.permit.num_permits();
        if bytes > before {
            let Some(more) = self.room.pool.try_take(bytes - before) else { return false };
            self.permit.merge(more);
        } else {
            drop(self.permit.split(before - bytes));
        }
        self.room.show();
        true
    }
}

impl Drop for Admitted {
    fn drop(&mut self) {
        self.room.sessions.fetch_sub(1, Ordering::Relaxed);
        self.room.streams.fetch_sub(self.is_stream.into(), Ordering::Relaxed);
        self.set(0);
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
