//! Voting: a servidor that has accepted an epoch refuses all older ones.
//!
//! A vote is written to disk before it is sent, and after every entry accepted in older epochs. So the log
//! position in a vote is durable, and no entry of an older epoch is acknowledged after it.

use std::ops::ControlFlow::Break;

use super::disk::PendingVote;
use super::follower::Follower;
use super::{Message, Notice, Replica, RoleState, SharedState, StepDownReason, VoteGranted};
use crate::StateMachine;
use crate::clock::Now;
use crate::log::{DiskWrite, Epoch, Index, Position, Vote};
use crate::voters::ServerId;

impl<S: StateMachine> Replica<S> {
    pub(super) fn on_request_vote(&mut self, now: Now, from: &ServerId, epoch: Epoch, last: Position) {
        let Self { shared, role } = self;
        shared.highest_epoch_seen = shared.highest_epoch_seen.max(epoch);
        if epoch < shared.vote.epoch || shared.vote_is_taken(epoch, from) {
            let rejection = Message::EpochRejected { epoch: shared.vote.epoch };
            return shared.send(&from.name, rejection);
        }
        if shared.notify_if_rolled_back(from, last.index) {
            return;
        }
        if epoch == shared.vote.epoch {
            if let RoleState::Follower(follower) = role {
                follower.on_repeated_request_vote(shared, now, from);
            }
            return;
        }
        if matches!(role, RoleState::Coordinator(_)) {
            shared.notice(Notice::SteppedDown(StepDownReason::HigherEpoch));
        }
        shared.vote = Vote { epoch, candidate: from.name.clone() };
        // The old role ends, so nothing of an older epoch is accepted from here on.
        let mut follower = Follower::new(now.instant, shared.commit);
        follower.note_contact(now.instant, shared.settings.timing.election_timeout);
        follower.has_deferred =
            matches!(role, RoleState::Follower(before) if before.has_deferred_or_is_deferring());
        shared.persist_behind_log(now.instant, DiskWrite::Vote(shared.vote.clone()));
        self.change_role(now, Break(RoleState::Follower(follower)));
    }

    pub(super) fn on_vote_durable(&mut self, now: Now, vote: &PendingVote) {
        if vote.epoch != self.shared.vote.epoch {
            return;
        }
        let is_own = vote.to == self.shared.me.name;
        match &mut self.role {
            RoleState::Candidate(candidate) if is_own => candidate.on_own_vote_durable(),
            RoleState::Follower(follower) if !is_own && follower.coordinator.is_none() => {
                self.shared.grant_vote(now, &vote.to, vote.epoch);
            }
            RoleState::Candidate(_) | RoleState::Follower(_) | RoleState::Coordinator(_) => {}
        }
    }
}

impl<S: StateMachine> Follower<S> {
    /// Answers a repeated request. If the vote is still on its way to the disk, it is sent once it is stored.
    fn on_repeated_request_vote(&mut self, shared: &mut SharedState<S>, now: Now, from: &ServerId) {
        if self.coordinator.is_some() {
            return;
        }
        self.note_contact(now.instant, shared.settings.timing.election_timeout);
        if shared.disk.idle() {
            shared.grant_vote(now, &from.name, shared.vote.epoch);
        }
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Whether this servidor's vote in `epoch` went to another candidate, or its log has an entry of that
    /// epoch. Such an entry shows that the epoch already has a coordinator.
    fn vote_is_taken(&self, epoch: Epoch, candidate: &ServerId) -> bool {
        epoch == self.vote.epoch && (self.vote.candidate != candidate.name || self.log.last().epoch >= epoch)
    }

    fn grant_vote(&mut self, now: Now, to: &str, epoch: Epoch) {
        // The bootstrap entry may have been appended after the vote and not be durable yet.
        let last = self.log.position_at(self.durable_index()).max(self.former_end().unwrap_or_default());
        let published = self.publishing.published();
        let vote = VoteGranted { epoch, last, wall: now.wall, published };
        let message = match self.clock.known_time(now.instant) {
            Some(time) => Message::VoteWithTime { vote, time },
            None => Message::VoteGranted(vote),
        };
        self.send(to, message);
    }

    /// Records that a disk has stored the committed log up to `index`.
    pub(super) fn record_known_durable(&mut self, id: &ServerId, index: Index) {
        let known = self.known_durable.entry(id.clone()).or_default();
        *known = index.max(*known);
    }

    /// Sends [`Message::DiskRolledBack`] if this disk is known to have stored more of the committed log than
    /// `last`. Returns whether it was sent.
    pub(super) fn notify_if_rolled_back(&mut self, id: &ServerId, last: Index) -> bool {
        let known_durable = self.known_durable.get(id).copied().unwrap_or(0);
        if last < known_durable {
            self.send(&id.name, Message::DiskRolledBack { known_durable });
        }
        last < known_durable
    }
}
