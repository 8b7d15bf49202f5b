//! Admits as many pages and event streams as the gateway can hold.

use std::sync::Arc;

use papo_service::Metrics;
use prometheus_client::metrics::counter::Counter;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::budget::Budget;
use crate::capacity::Capacity;

/// The places for pages and event streams, and the memory for requests.
#[derive(Debug)]
pub(crate) struct Admission {
    /// The most connections of all kinds.
    pub(super) connections: usize,
    pub(super) budget: Arc<Budget>,
    /// For the tables of HTTP/2 connections.
    pub(super) tables: Arc<Budget>,
    places: Arc<Semaphore>,
    turned_away: Counter,
}

impl Admission {
    pub(crate) fn new(capacity: Capacity, metrics: &Metrics) -> Self {
        let Capacity { pages, connections, .. } = capacity;
        metrics.gauge("session_limit", "The most pages and event streams that it admits").set(pages as i64);
        let turned_away = metrics.counter("turned_away", "Requests refused because the gateway was full");
        Self {
            connections,
            budget: Arc::new(Budget::new(capacity.request_bytes(), turned_away.clone())),
            // Closing an idle connection turns nobody away, so it is not counted.
            tables: Arc::new(Budget::new(capacity.request_bytes(), Counter::default())),
            places: Arc::new(Semaphore::new(pages)),
            turned_away,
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
