//! The lowest layer: rations the gateway's memory.
//!
//! [`Capacity`] divides the memory limit by the [`figures`], and [`Memory`] has a [`Pool`] for each use. Pools are separate, so that a
//! flood of one kind leaves room for the others. If a pool is full, the caller chooses who gives way:
//!
//! | call | if there is no room | for |
//! |---|---|---|
//! | [`Pool::try_take`] | the newcomer is refused | pages and event streams, which can go to another gateway |
//! | [`Pool::take`] | the newcomer waits | work that ends soon, or has a time limit |
//! | [`Pool::lease`] | the address that holds the most loses its oldest [`Lease`] | what a client can hold by stalling |

mod capacity;
mod charge;
pub(crate) mod figures;
mod lease;
mod places;
mod pool;
mod sessions;

use std::sync::Arc;

use papo_service::Metrics;
use papo_transport::Home;
use prometheus_client::metrics::counter::Counter;

pub(crate) use self::capacity::Capacity;
pub(crate) use self::charge::{Charge, Tables};
pub(crate) use self::lease::{Held, Lease};
pub(crate) use self::places::{Place, Places};
pub(crate) use self::pool::{Permit, Pool, Shares};
pub(crate) use self::sessions::Admitted;
use self::sessions::Room;

/// All pools of one gateway.
#[derive(Debug)]
pub(crate) struct Memory {
    /// The bytes of open pages and event streams.
    room: Arc<Room>,
    /// The bytes of requests in progress, and of answers and events that are not sent yet.
    requests: Pool,
    /// The bytes of the [`Tables`] of HTTP/2 connections.
    tables: Pool,
    /// The bytes of the kernel's copies of messages that go to many pages.
    pub(crate) copies: Pool,
    /// The open repetitions of `presence`.
    pub(crate) repetitions: Pool,
    /// The open reads of event streams.
    pub(crate) reading: Pool,
    /// The payloads that are being parsed.
    pub(crate) parsing: Pool,
    /// The chunks of files on their way to the chat.
    pub(crate) chunks_up: Pool,
    /// The chunks of files on their way to clients.
    pub(crate) chunks_down: Pool,
    pub(crate) uploads: Places,
    pub(crate) downloads: Places,
    /// Small downloads, so that no picture waits for other people's videos.
    pub(crate) previews: Places,
    pub(crate) zips: Places,
    turned_away: Counter,
}

impl Memory {
    pub(crate) fn new(capacity: Capacity, metrics: &Metrics) -> Self {
        let limit =
            metrics.gauge("session_limit", "Open tabs and event streams, plus the usual tabs that still fit");
        let turned_away = metrics.counter("turned_away", "Requests refused because the gateway was full");
        Self {
            room: Room::new(capacity, limit),
            requests: Pool::counting_revocations(capacity.request_bytes(), turned_away.clone()),
            // Closing an idle connection turns nobody away, so it is not counted.
            tables: Pool::new(capacity.request_bytes()),
            copies: Pool::new(capacity.request_bytes() / figures::FAN_OUT_SHARE),
            repetitions: Pool::new(figures::REPETITIONS),
            reading: Pool::new(figures::READING),
            parsing: Pool::new(figures::PARSING),
            chunks_up: Pool::new(figures::CHUNKS_UP),
            chunks_down: Pool::new(figures::CHUNKS_DOWN),
            uploads: Places::new(capacity.uploads),
            downloads: Places::new(capacity.downloads),
            previews: Places::new(capacity.previews),
            zips: Places::new(figures::ZIPS),
            turned_away,
        }
    }

    /// Takes the place of a usual page, with a lease for its requests and events. Returns `None` if there is no place.
    pub(crate) fn admit_page(&self, home: Home) -> Option<(Admitted, Lease)> {
        let admitted = self.room.admit(false).ok_or_else(|| self.count_refusal()).ok()?;
        Some((admitted, self.requests.lease(home, figures::PAGE_ALLOWANCE)))
    }

    /// The same for an event stream.
    pub(crate) fn admit_stream(&self, home: Home) -> Option<(Admitted, Lease)> {
        let admitted = self.room.admit(true).ok_or_else(|| self.count_refusal()).ok()?;
        Some((admitted, self.requests.lease(home, figures::STREAM_ALLOWANCE)))
    }

    /// How many HTTP connections fit beside the open pages. Those of event streams are among them.
    pub(crate) fn connections(&self) -> usize {
        self.room.connections()
    }

    pub(crate) fn count_refusal(&self) {
        self.turned_away.inc();
    }
}
