//! The elections that this servidor has seen or heard of. They are kept in memory only, and a restarted servidor gets them from
//! the others.

use papo_chat::replica::{Notice, Replica, StepDownReason};
use papo_protocol::clock::{Now, timestamp};
use papo_protocol::log::Epoch;
use papo_protocol::query::Election;

/// The recent elections.
#[derive(Clone, Debug, Default)]
pub struct Elections {
    /// Newest first.
    recent: Vec<Election>,
    /// Whether this servidor has lost its coordinator, and has no other yet.
    has_lost_coordinator: bool,
}

impl Elections {
    pub(crate) fn recent(&self) -> &[Election] {
        &self.recent
    }

    pub(crate) fn learn(&mut self, others: &[Election]) {
        self.recent = papo_status::merge_elections(self.recent.iter().chain(others));
    }

    fn note_winner(&mut self, coordinator: &str, epoch: Epoch, timestamp: String) {
        let failover = std::mem::take(&mut self.has_lost_coordinator);
        // Finding the same coordinator again is no election.
        if self.recent.iter().any(|known| known.epoch == epoch) {
            return;
        }
        let mut election = Election { epoch, ..Election::default() };
        coordinator.clone_into(&mut election.coordinator);
        election.timestamp = timestamp;
        election.failover = failover;
        self.learn(&[election]);
    }

    /// Notes what a notice of the core says about elections.
    pub(crate) fn note(&mut self, now: Now, replica: &Replica, notice: &Notice) {
        let time = || timestamp::format(replica.wall_time(now));
        match notice {
            Notice::Suspected | Notice::SteppedDown(StepDownReason::NoMajority) => {
                self.has_lost_coordinator = true;
            }
            Notice::Coordinates(epoch) => self.note_winner(&replica.me().name, *epoch, time()),
            Notice::Follows(coordinator, epoch) => self.note_winner(&coordinator.name, *epoch, time()),
            _ => {}
        }
    }
}
