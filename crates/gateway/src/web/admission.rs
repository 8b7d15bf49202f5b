//! Admits as many pages and event streams as the gateway can hold.

use std::sync::Arc;

use papo_service::Metrics;
use prometheus_client::metrics::counter::Counter;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::capacity::Capacity;

/// The places for pages and event streams.
#[derive(Debug)]
pub(crate) struct Admission {
    /// The most connections of all kinds.
    pub(super) connections: usize,
    places: Arc<Semaphore>,
    turned_away: Counter,
}

impl Admission {
    pub(crate) fn new(Capacity { pages, connections, .. }: Capacity, metrics: &Metrics) -> Self {
        metrics.gauge("session_limit", "The most pages and event streams that it admits").set(pages as i64);
        Self {
            connections,
            places: Arc::new(Semaphore::new(pages)),
            turned_away: metrics.counter("turned_away", "Requests refused because the gateway was full"),
        }
    }

    /// Takes a place until the result is dropped. Returns `None` if there is none.
    pub(super) fn admit(&self) -> Option<OwnedSemaphorePermit> {
        Arc::clone(&self.places).try_acquire_owned().inspect_err(|_| self.count_refusal()).ok()
    }

    pub(super) fn count_refusal(&self) {
        self.turned_away.inc();
    }
}
