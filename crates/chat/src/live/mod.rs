//! What a servidor knows outside the log. Brokers send the requests that use it to the coordinator, so it is in one place.

mod signals;

use crate::apps::sockets::Sockets;
use crate::apps::streams::Streams;
use crate::attention::online::OnlineUsers;
use crate::attention::unsaved_markers::UnsavedMarkers;
use crate::calls::supervision::LiveCalls;
use crate::mail::health::MailHealth;

pub(crate) use self::signals::Signals;

/// The state outside the log. Each part belongs to a subject.
#[derive(Clone, Debug, Default)]
pub struct Live {
    /// The read markers that are not logged yet.
    pub markers: UnsavedMarkers,
    /// Who is online.
    pub online: OnlineUsers,
    pub(crate) sockets: Sockets,
    /// The answers that bots are streaming.
    pub streams: Streams,
    /// How mail fares.
    pub mail: MailHealth,
    /// Who is in which call.
    pub calls: LiveCalls,
    /// What waits to be published.
    pub signals: Signals,
    is_poisoned: bool,
}

impl Live {
    /// Makes the change of a query. A servidor survives the panic of a query, unless that interrupts a change.
    pub(crate) fn change<T>(&mut self, change: impl FnOnce(&mut Self) -> T) -> T {
        self.is_poisoned = true;
        let result = change(self);
        self.is_poisoned = false;
        result
    }

    /// Whether a panic has left it half changed.
    pub const fn is_poisoned(&self) -> bool {
        self.is_poisoned
    }
}
