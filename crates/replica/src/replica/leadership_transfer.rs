//! Planned leadership transfer. No client request fails because of it. It happens when a higher rank asks for
//! leadership, before a stop, and when the coordinator itself is leaving the cluster.
//!
//! The coordinator stops accepting writes, waits until its successor has the whole log, and then asks it to
//! campaign. Writes that arrive meanwhile stay with the servidor that received them, which forwards them to
//! the successor.

use std::ops::ControlFlow::Continue;

use super::coordinator_state::{Coordinator, LeadershipTransfer};
use super::election::MAX_COORDINATOR_LAG;
use super::follower::Follower;
use super::{Message, Notice, RoleChange, SharedState};
use crate::StateMachine;
use crate::clock::Now;
use crate::log::Epoch;
use crate::voters::ServerId;

impl<S: StateMachine> Follower<S> {
    /// Asks for leadership, if this servidor has a higher rank than the coordinator, lacks at most
    /// [`MAX_COORDINATOR_LAG`] entries, and has followed it for a while.
    pub(super) fn request_transfer(&mut self, shared: &mut SharedState<S>, now: Now) {
        let Some((coordinator, since)) = &self.coordinator else { return };
        let timing = &shared.settings.timing;
        let requested_at = self.transfer_requested_at;
        let is_pending = requested_at.is_some_and(|at| now.instant.duration_since(at) < timing.retry * 4);
        let follow_time = now.instant.duration_since(*since);
        let is_stable = follow_time >= timing.min_follow_time_before_transfer
            && now.instant >= shared.may_request_leadership_at;
        let is_able = shared.can_campaign(now.instant) && shared.reaches_majority(now.instant);
        if is_pending || !is_stable || !is_able || !self.has_caught_up_to_coordinate(shared) {
            return;
        }
        let coordinator_rank = shared.voter_set().rank_of(&coordinator.name);
        if coordinator_rank.is_none_or(|rank| rank < shared.election_rank()) {
            self.transfer_requested_at = Some(now.instant);
            shared.send(&coordinator.name, Message::RequestTransfer);
        }
    }

    fn has_caught_up_to_coordinate(&self, shared: &SharedState<S>) -> bool {
        // `commit` is bounded by the match index, so it alone cannot show that entries are missing.
        shared.last_applied() == shared.commit
            && shared.log.last().index - shared.commit < MAX_COORDINATOR_LAG
            && self.match_index + MAX_COORDINATOR_LAG >= self.coordinator_last
    }

    /// Campaigns at once, because the coordinator offers its leadership.
    pub(super) fn on_transfer_leadership(
        &self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        epoch: Epoch,
    ) -> RoleChange<S> {
        if shared.can_campaign(now.instant) && self.follows(from) && epoch == shared.vote.epoch {
            return self.campaign(shared, now);
        }
        Continue(())
    }
}

impl<S: StateMachine> Coordinator<S> {
    /// Transfers leadership to a higher rank that asks for it. No writes are accepted during the transfer, so
    /// the successor may lack at most [`MAX_COORDINATOR_LAG`] entries.
    pub(super) fn on_request_transfer(&mut self, shared: &mut SharedState<S>, now: Now, from: &ServerId) {
        let has_caught_up = self.match_index(from) + MAX_COORDINATOR_LAG >= shared.log.last().index;
        let voter = shared.voter_set().named(&from.name);
        let is_higher = voter.is_some_and(|voter| voter.id == *from && voter.rank > shared.rank);
        if has_caught_up && is_higher && shared.is_desired(&from.name) {
            self.transfer_to(shared, now, from.clone());
        }
    }

    /// Before a stop, offers leadership to one voter after another, since some may be about to stop
    /// themselves.
    pub(super) fn transfer_to_best(&mut self, shared: &mut SharedState<S>, now: Now) {
        let best = self.best_successor(shared, now);
        self.offer_to(shared, now, best);
    }

    /// Before this servidor leaves the cluster, offers leadership to one desired member after another.
    pub(super) fn transfer_to_remaining(&mut self, shared: &mut SharedState<S>, now: Now) {
        let best = self.best_of(shared, now, |id| shared.is_desired(&id.name));
        self.offer_to(shared, now, best);
    }

    fn offer_to(&mut self, shared: &mut SharedState<S>, now: Now, best: Option<ServerId>) {
        let Some(best) = best else { return };
        if self.transfer_attempts.contains(&best) && self.transfer.is_none() {
            self.transfer_attempts.clear();
        }
        self.transfer_to(shared, now, best);
    }

    /// Returns the best successor among the voters that follow this coordinator: preferably one to which no
    /// transfer was tried yet, then a desired member, then one that lacks at most [`MAX_COORDINATOR_LAG`]
    /// committed entries, then the highest rank.
    pub(super) fn best_successor(&self, shared: &SharedState<S>, now: Now) -> Option<ServerId> {
        self.best_of(shared, now, |_| true)
    }

    fn best_of(
        &self,
        shared: &SharedState<S>,
        now: Now,
        among: impl Fn(&ServerId) -> bool,
    ) -> Option<ServerId> {
        let limit = shared.settings.timing.election_timeout;
        let follows = |id: &ServerId| {
            let heartbeat = self.progress(id).map(|progress| progress.last_acked_heartbeat);
            heartbeat.is_some_and(|heartbeat| now.instant.duration_since(heartbeat) < limit)
        };
        let is_caught_up = |id: &ServerId| self.match_index(id) + MAX_COORDINATOR_LAG >= shared.commit;
        let others = shared.voters().iter().filter(|voter| voter.id != shared.me && follows(&voter.id));
        let best = others.filter(|voter| among(&voter.id)).max_by_key(|voter| {
            let not_yet_offered = !self.transfer_attempts.contains(&voter.id);
            (not_yet_offered, shared.is_desired(&voter.id.name), is_caught_up(&voter.id), voter.rank)
        })?;
        Some(best.id.clone())
    }

    /// Accepts no writes until `to` has the whole log, and then asks it to campaign.
    fn transfer_to(&mut self, shared: &mut SharedState<S>, now: Now, to: ServerId) {
        if !self.noop_is_committed(shared) || self.transfer.is_some() {
            return;
        }
        shared.notice(Notice::TransfersLeadership(to.name.clone()));
        self.transfer_attempts.insert(to.clone());
        self.transfer =
            Some(LeadershipTransfer { to, until: now.instant + shared.settings.timing.leadership_transfer });
        self.advance_transfer(shared, now);
    }

    /// Asks the successor to campaign, once it has the whole log. Repeated with every acknowledgement, since
    /// the message may get lost.
    pub(super) fn advance_transfer(&self, shared: &mut SharedState<S>, now: Now) {
        let Some(LeadershipTransfer { to, until }) = &self.transfer else { return };
        if now.instant < *until && self.match_index(to) >= shared.log.last().index {
            shared.send(&to.name, Message::TransferLeadership { epoch: self.epoch });
        }
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Postpones this servidor's next request for leadership. It has just failed to coordinate, and must not
    /// replace a coordinator that works.
    pub(super) fn postpone_leadership_request(&mut self, now: Now) {
        self.may_request_leadership_at =
            now.instant + self.settings.timing.min_follow_time_before_transfer * 10;
    }
}
