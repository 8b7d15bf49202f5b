//! Which requests this servidor accepts from clients.
//!
//! *Contact* means a heartbeat showing that the coordinator has recently received this servidor's
//! acknowledgement. A servidor serves while it coordinates, and for
//! [`Timing::election_timeout`](super::Timing::election_timeout) after the last contact. So clients are
//! served throughout a leadership transfer.
//!
//! Without a coordinator, a servidor that has served still answers reads. A majority elsewhere may have
//! committed more, so it should be asked only if there is no better one.
//!
//! A servidor that was away first applies everything that was committed meanwhile, so that it never shows
//! what has been erased.

use std::time::Duration;

use super::{Availability, Output, Replica, RoleState, SharedState};
use crate::StateMachine;
use crate::clock::{Instant, Now, WallTime};
use crate::log::Index;

/// How many entries a servidor that serves may be behind the coordinator before it stops serving.
const MAX_SERVING_LAG: Index = 10_000;

/// How long after its last contact a servidor still trusts its copy of clients' permissions.
const MAX_PERMISSION_AGE: Duration = Duration::from_secs(1);

impl<S: StateMachine> Replica<S> {
    /// Returns the wall time if this servidor may decide who a client is. Its last contact must be recent,
    /// so that it knows of revoked permissions. Its time must not come from its own clock alone.
    pub fn trusted_time(&self, now: Now) -> Option<WallTime> {
        let is_recent = |at| now.instant.duration_since(at) < MAX_PERMISSION_AGE;
        let is_current = self.coordinates()
            || self.shared.last_contact.is_some_and(is_recent)
            || self.shared.has_missed_nothing(now.instant, is_recent);
        let is_trusted = is_current && self.shared.clock.offset(now).is_some();
        is_trusted.then(|| self.wall_time(now))
    }

    /// Returns a time that the wall time and the clocks of a majority of the voters have all reached. One clock that
    /// is ahead can move the agreed time for a moment, but never this.
    pub fn confirmed_time(&self, now: Now) -> WallTime {
        let shared = &self.shared;
        let reached = shared.voter_set().quorum_value(|id| shared.estimated_wall_clock(id, now));
        self.wall_time(now).min(reached.unwrap_or_default())
    }

    /// Updates the availability. If it has changed, tells the driver, and rejects the requests that another
    /// servidor can still serve.
    pub(super) fn update_availability(&mut self, now: Now) {
        if self.coordinates() {
            self.shared.last_contact = Some(now.instant);
        }
        let availability = match (self.shared.stopping, self.serves(now.instant)) {
            (true, _) => Availability::Draining,
            (false, true) => Availability::Serving,
            (false, false) if self.can_serve_reads() => Availability::ReadOnly,
            (false, false) => Availability::Unavailable,
        };
        let shared = &mut self.shared;
        shared.has_served |= availability == Availability::Serving;
        if availability == shared.availability {
            return;
        }
        shared.availability = availability;
        shared.outputs.push_back(Output::Availability(availability));
        if matches!(availability, Availability::Unavailable | Availability::ReadOnly) {
            let answers = shared.requests.reject_unforwarded();
            shared.answer_all(answers);
        }
    }

    /// Whether this servidor is the coordinator, and has applied all that its predecessors committed.
    #[must_use]
    pub fn has_taken_over(&self) -> bool {
        self.coordinates() && self.has_applied_all_committed() && self.shared.has_served_version()
    }

    fn serves(&self, now: Instant) -> bool {
        let shared = &self.shared;
        let limit = shared.settings.timing.election_timeout;
        let has_contact = shared.last_contact.is_some_and(|at| now.duration_since(at) < limit);
        let up_to_date = if shared.availability == Availability::Serving {
            self.has_caught_up_to_serve()
        } else {
            self.has_applied_all_committed()
        };
        has_contact
            && shared.is_voter()
            && up_to_date
            && shared.has_served_version()
            && !shared.disk_is_unavailable(now)
    }

    /// Whether a servidor that does not serve can still answer reads: it has served before, and has applied
    /// everything that it knows to be committed.
    fn can_serve_reads(&self) -> bool {
        let shared = &self.shared;
        let known = match &self.role {
            RoleState::Follower(follower) => follower.coordinator_commit.max(shared.commit),
            RoleState::Candidate(_) | RoleState::Coordinator(_) => shared.commit,
        };
        shared.has_served && shared.is_voter() && known <= shared.last_applied()
    }

    /// Whether a servidor that serves is close enough to the coordinator to continue.
    fn has_caught_up_to_serve(&self) -> bool {
        let last = match &self.role {
            RoleState::Follower(follower) => follower.coordinator_last.max(self.shared.commit),
            RoleState::Candidate(_) | RoleState::Coordinator(_) => self.shared.commit,
        };
        last - self.shared.last_applied() < MAX_SERVING_LAG
    }

    /// Whether a servidor that was away has applied everything that was committed meanwhile. A new
    /// coordinator does not yet know the commit index, so an entry of the current epoch must have been
    /// applied.
    fn has_applied_all_committed(&self) -> bool {
        let shared = &self.shared;
        let applied = shared.last_applied();
        let has_applied_known_commit = match &self.role {
            RoleState::Follower(follower) => (1..=applied).contains(&follower.coordinator_commit),
            RoleState::Candidate(_) | RoleState::Coordinator(_) => true,
        };
        has_applied_known_commit && shared.log.epoch_at(applied) == Some(shared.vote.epoch)
    }
}

impl<S: StateMachine> SharedState<S> {
    /// When this servidor stops serving, if it hears nothing until then.
    pub(super) fn stops_serving_at(&self) -> Option<Instant> {
        let serving = self.availability == Availability::Serving;
        self.last_contact.filter(|_| serving).map(|at| at + self.settings.timing.election_timeout)
    }
}
