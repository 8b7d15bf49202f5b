//! What HTTP/2 connections keep. The tables of a connection grow with its streams, and never shrink.
//!
//! They have a [budget](super::budget) of their own, because open browsers may fill it for hours, and that must cost no request its
//! memory. Idle connections give way first: their clients only have to connect again.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::{Arc, Mutex, PoisonError};

use axum_server::ConnectionShutdown;
use papo_transport::Home;

use super::buffers::STREAMS;
use super::pool::{Budget, Lease};

/// What one stream leaves in the tables.
const STREAM: usize = 1536;
/// So many are part of what every connection may take.
const FREE: usize = 8;
/// All idle connections count as this one address, which therefore holds the most.
const IDLE: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

/// The tables of one connection.
#[derive(Debug, Default)]
pub(crate) struct Tables(Mutex<Option<Count>>);

#[derive(Debug)]
struct Count {
    /// Streams can pile up before any handler runs, so each request counts as if it had come together with the others.
    requests: usize,
    in_progress: usize,
    busy: Lease,
    idle: Lease,
}

/// Keeps a connection busy.
pub(crate) struct InProgress(Arc<Tables>);

impl Tables {
    /// Counts a request.
    pub(crate) fn begin(
        self: Arc<Self>,
        budget: &Arc<Budget>,
        home: Home,
        connection: &ConnectionShutdown,
    ) -> InProgress {
        let first = || {
            let [busy, idle] = [home, IDLE.into()].map(|home| budget.lease(home));
            [&busy, &idle].iter().for_each(|lease| lease.close_when_revoked(connection.clone()));
            Count { requests: 0, in_progress: 0, busy, idle }
        };
        {
            let mut count = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            let count = count.get_or_insert_with(first);
            count.requests = (count.requests + 1).min(STREAMS as usize);
            count.in_progress += 1;
            count.charge();
        }
        InProgress(self)
    }
}

impl Count {
    fn charge(&self) {
        let (used, unused) =
            if self.in_progress > 0 { (&self.busy, &self.idle) } else { (&self.idle, &self.busy) };
        unused.set(0);
        used.set(self.requests.saturating_sub(FREE) * STREAM);
    }
}

impl Drop for InProgress {
    fn drop(&mut self) {
        if let Some(count) = &mut *self.0.0.lock().unwrap_or_else(PoisonError::into_inner) {
            count.in_progress -= 1;
            count.charge();
        }
    }
}
