//! How a coordinator is elected.
//!
//! 1. *Suspicion*: a follower has heard no heartbeat for a while.
//! 2. *Pre-vote* ([`Message::PreVote`]): the election continues only if a majority hears no coordinator
//!    either. An isolated servidor therefore cannot disrupt the cluster.
//! 3. *Bully* ([`Message::Election`]): the highest-ranked servidor that can coordinate campaigns. A
//!    lower-ranked one that gets a [`Message::ElectionOk`] *defers*: it waits for a while.
//! 4. *Votes* ([`Message::RequestVote`]): a majority votes for the candidate, and each vote is on disk before
//!    it is sent. Bully alone has no quorum, and could give a partitioned cluster two coordinators that both
//!    commit. With votes there is at most one in each epoch.
//! 5. The candidate copies the most up-to-date log among its voters, and coordinates.
//!
//! The first three steps are here, the others in `voting` and `candidate`.

use std::collections::BTreeSet;
use std::ops::ControlFlow::{Break, Continue};

use super::candidate::Candidate;
use super::follower::Follower;
use super::{Message, Notice, Replica, RoleChange, RoleState, SharedState, Timing};
use crate::StateMachine;
use crate::clock::{Instant, Now};
use crate::log::{Epoch, Index, Position};
use crate::voters::{ServerId, ServerName, Voter};

/// How many entries a servidor may lack and still answer Bully's `election`, campaign without deferring, or
/// ask for leadership.
pub(super) const MAX_COORDINATOR_LAG: Index = 1_000;

/// The steps before a candidacy.
#[derive(Debug)]
pub(super) enum ElectionPhase {
    /// Asking the other voters whether they hear a coordinator.
    PreVote { round: u64, granted: BTreeSet<ServerId>, until: Instant },
    /// Waiting for an `ElectionOk` from a higher rank.
    AwaitingElectionOk { round: u64, until: Instant },
    /// Waiting for another servidor to become coordinator: a higher rank that sent `ElectionOk`, or one whose
    /// log is more than [`MAX_COORDINATOR_LAG`] entries longer.
    Deferring { until: Instant },
}

impl ElectionPhase {
    pub(super) fn until(&self) -> Instant {
        match self {
            Self::PreVote { until, .. }
            | Self::AwaitingElectionOk { until, .. }
            | Self::Deferring { until } => *until,
        }
    }
}

impl<S: StateMachine> Follower<S> {
    /// Whether this servidor defers, or has already done so once. It does not defer a second time.
    pub(super) fn has_deferred_or_is_deferring(&self) -> bool {
        self.has_deferred || matches!(self.phase, Some(ElectionPhase::Deferring { .. }))
    }

    /// Takes the next election step if the current step has timed out.
    pub(super) fn advance_election(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        let able = shared.can_campaign(now.instant);
        if let Some(phase) = &self.phase {
            if now.instant < phase.until() {
                return Continue(());
            }
            if able && matches!(phase, ElectionPhase::AwaitingElectionOk { .. }) {
                // No higher rank has answered.
                return self.campaign_or_defer(shared, now);
            }
            // A majority did not answer in time, or the servidor deferred to did not become coordinator.
            self.has_deferred |= matches!(phase, ElectionPhase::Deferring { .. });
            self.phase = None;
            self.election_due_at = now.instant + shared.random_backoff();
            return Continue(());
        }
        if now.instant < self.election_due_at {
            return Continue(());
        }
        if self.coordinator.take().is_some() {
            shared.notice(Notice::Suspected);
        }
        if able {
            return self.start_pre_vote(shared, now);
        }
        self.election_due_at = now.instant + shared.settings.timing.election_timeout;
        Continue(())
    }

    fn start_pre_vote(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        let round = shared.rng.u64(..);
        let until = now.instant + shared.settings.timing.election_reply_timeout;
        let granted = BTreeSet::from([shared.me.clone()]);
        self.phase = Some(ElectionPhase::PreVote { round, granted, until });
        shared.send_to_voters(&Message::PreVote { round });
        self.count_pre_votes(shared, now)
    }

    /// Records a pre-vote from `from`.
    fn pre_vote_granted(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        round: u64,
    ) -> RoleChange<S> {
        if let Some(ElectionPhase::PreVote { round: asked, granted, .. }) = &mut self.phase
            && *asked == round
        {
            granted.insert(from.clone());
            return self.count_pre_votes(shared, now);
        }
        Continue(())
    }

    fn count_pre_votes(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        match &self.phase {
            Some(ElectionPhase::PreVote { granted, round, .. })
                if shared.voter_set().majority(|id| granted.contains(id)) =>
            {
                self.ask_higher_ranks(shared, now, *round)
            }
            _ => Continue(()),
        }
    }

    /// Asks the higher ranks whether one of them can coordinate. If there is none, or this servidor has
    /// already deferred once, it campaigns, unless another log is much longer.
    fn ask_higher_ranks(&mut self, shared: &mut SharedState<S>, now: Now, round: u64) -> RoleChange<S> {
        let higher = shared.higher_ranks();
        if higher.is_empty() || self.has_deferred {
            return self.campaign_or_defer(shared, now);
        }
        let until = now.instant + shared.settings.timing.election_reply_timeout;
        self.phase = Some(ElectionPhase::AwaitingElectionOk { round, until });
        let question = Message::Election { round, rank: shared.election_rank(), last: shared.log.last() };
        for name in higher {
            shared.send(&name, question.clone());
        }
        Continue(())
    }

    /// Campaigns, unless another log is more than [`MAX_COORDINATOR_LAG`] entries longer. Its servidor can
    /// coordinate at once, while this one would first have to copy that log, and no client would be served
    /// meanwhile. So this servidor defers, but only once.
    fn campaign_or_defer(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        if !self.has_deferred_or_is_deferring() && shared.peer_is_far_ahead(now.instant) {
            self.defer(shared, now);
            return Continue(());
        }
        self.campaign(shared, now)
    }

    /// Waits for another servidor to become coordinator.
    fn defer(&mut self, shared: &SharedState<S>, now: Now) {
        self.phase =
            Some(ElectionPhase::Deferring { until: now.instant + shared.settings.timing.deferral_timeout });
    }

    pub(super) fn campaign(&self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        Break(RoleState::Candidate(Candidate::campaign(shared, now, self.has_deferred_or_is_deferring())))
    }

    /// Handles an `Election` from a lower rank. If this servidor hears no coordinator either, or only a
    /// stalled one, it starts its own election at once, without waiting for a backoff to end.
    fn on_election_from_lower_rank(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        if self.phase.is_none() && self.lacks_coordinator(now.instant, &shared.settings.timing) {
            self.election_due_at = now.instant;
            return self.advance_election(shared, now);
        }
        Continue(())
    }

    /// Whether this servidor hears neither a coordinator nor a candidate, or only a coordinator that commits
    /// nothing.
    fn lacks_coordinator(&self, now: Instant, timing: &Timing) -> bool {
        !self.heard_within(now, timing.election_timeout) || self.is_stalled(now, timing.commit_stall_timeout)
    }

    pub(super) fn on_election_ok(&mut self, shared: &SharedState<S>, now: Now, round: u64) {
        if matches!(&self.phase, Some(ElectionPhase::AwaitingElectionOk { round: asked, .. }) if *asked == round)
        {
            self.defer(shared, now);
        }
    }
}

impl<S: StateMachine> Replica<S> {
    pub(super) fn on_pre_vote(&mut self, now: Now, from: &ServerId, round: u64) {
        let shared = &mut self.shared;
        let granted = match &self.role {
            RoleState::Follower(follower) => follower.lacks_coordinator(now.instant, &shared.settings.timing),
            RoleState::Candidate(_) => true,
            RoleState::Coordinator(_) => false,
        };
        let highest_epoch_seen = shared.highest_epoch_seen.max(shared.vote.epoch);
        shared.send(&from.name, Message::PreVoteReply { round, granted, highest_epoch_seen });
    }

    pub(super) fn on_pre_vote_reply(
        &mut self,
        now: Now,
        from: &ServerId,
        round: u64,
        granted: bool,
        highest_epoch_seen: Epoch,
    ) -> RoleChange<S> {
        self.shared.highest_epoch_seen = self.shared.highest_epoch_seen.max(highest_epoch_seen);
        match &mut self.role {
            RoleState::Follower(follower) if granted => {
                follower.pre_vote_granted(&mut self.shared, now, from, round)
            }
            RoleState::Follower(_) | RoleState::Candidate(_) | RoleState::Coordinator(_) => Continue(()),
        }
    }

    pub(super) fn on_election(
        &mut self,
        now: Now,
        from: &ServerId,
        round: u64,
        rank: u64,
        last: Position,
    ) -> RoleChange<S> {
        let shared = &mut self.shared;
        let higher = rank < shared.election_rank()
            && shared.can_campaign(now.instant)
            && shared.reaches_majority(now.instant);
        if !higher || shared.log.last().index + MAX_COORDINATOR_LAG < last.index {
            return Continue(());
        }
        shared.send(&from.name, Message::ElectionOk { round });
        match &mut self.role {
            RoleState::Follower(follower) => follower.on_election_from_lower_rank(shared, now),
            RoleState::Candidate(_) | RoleState::Coordinator(_) => Continue(()),
        }
    }
}

impl<S: StateMachine> SharedState<S> {
    pub(super) fn random_backoff(&mut self) -> std::time::Duration {
        self.settings.timing.backoff.mul_f64(self.rng.f64())
    }

    /// Whether this servidor could coordinate, as far as it can tell by itself.
    pub(super) fn can_campaign(&self, now: Instant) -> bool {
        // Votes for a founder that then loses its bootstrap entry would forbid any later founding.
        let is_founded = self.durable_index() > 0;
        is_founded
            && self.is_voter()
            && !self.owes_too_much_to_campaign()
            && !self.stopping
            && !self.disk_is_unavailable(now)
            && !self.must_not_raise(now)
    }

    /// The rank used in elections. 0 if this servidor is to be removed, so that every other voter is
    /// preferred.
    pub(super) fn election_rank(&self) -> u64 {
        if self.is_desired(&self.me.name) { self.rank } else { 0 }
    }

    fn election_rank_of(&self, voter: &Voter) -> u64 {
        if self.is_desired(&voter.id.name) { voter.rank } else { 0 }
    }

    fn higher_ranks(&self) -> Vec<ServerName> {
        let others = self.voters().iter().filter(|voter| voter.id != self.me);
        let higher = others.filter(|voter| self.election_rank_of(voter) > self.election_rank());
        higher.map(|voter| voter.id.name.clone()).collect()
    }

    /// Whether another live voter's log is more than [`MAX_COORDINATOR_LAG`] entries longer. The failed
    /// coordinator is excluded, because its extra entries may exist nowhere else.
    fn peer_is_far_ahead(&self, now: Instant) -> bool {
        // Usually the last vote was for the failed coordinator. After a failed campaign it was for that candidate.
        let failed = &self.vote.candidate;
        let limit = self.settings.timing.alive_within();
        let others = self.peers.iter().filter(|(id, peer)| {
            self.voter_set().contains(id) && id.name != *failed && peer.heard_within(now, limit)
        });
        let mut lasts = others.filter_map(|(_, peer)| peer.hello.as_ref()).map(|hello| hello.last.index);
        lasts.any(|last| self.log.last().index + MAX_COORDINATOR_LAG < last)
    }

    pub(super) fn reaches_majority(&self, now: Instant) -> bool {
        let limit = self.settings.timing.alive_within();
        let is_alive = |id: &ServerId| self.peers.get(id).is_some_and(|peer| peer.heard_within(now, limit));
        self.voter_set().majority(|id| *id == self.me || is_alive(id))
    }
}
