//! Serving clients' requests, from arrival to answer. This includes applying entries, which is what produces
//! the answers.

use super::retries::Retry;
use super::{
    Answer, Availability, ClientRequest, Output, Replica, ReplicaRequest, RequestToken, RoleState,
    SharedState,
};
use crate::clock::{Instant, Now};
use crate::log::{DiskWrite, Index};
use crate::{Admitted, Applied, StateMachine};

impl<S: StateMachine> Replica<S> {
    pub(super) fn on_request(&mut self, now: Now, request: ReplicaRequest<S>) {
        let ReplicaRequest { token, deadline, request } = request;
        let is_accepted = match self.shared.availability {
            Availability::Unavailable => false,
            Availability::ReadOnly => matches!(request, ClientRequest::Read { .. }),
            Availability::Serving | Availability::Draining => true,
        };
        if !is_accepted || (self.shared.stopping && !self.coordinates()) {
            return self.shared.answer_all([(token, Answer::NotServing)]);
        }
        let answer = match request {
            ClientRequest::Read { min_index } => self.read(now, token, deadline, min_index),
            ClientRequest::Write(write) => self.shared.write(now, token, deadline, *write),
        };
        self.shared.answer_all(answer.map(|answer| (token, answer)));
    }

    /// Returns the answer, or `None` if the read waits.
    fn read(
        &mut self,
        now: Now,
        token: RequestToken,
        deadline: Instant,
        min_index: Index,
    ) -> Option<Answer<S::Refusal>> {
        let shared = &mut self.shared;
        if min_index <= shared.last_applied() {
            return Some(Answer::Readable);
        }
        if let Err(answer) = shared.requests.add_read(now.instant, token, deadline, min_index) {
            return Some(answer);
        }
        if min_index > shared.log.last().index {
            self.check_beyond_log(now);
        }
        None
    }

    /// Checks whether `min_index` can exist. This servidor may simply be behind.
    fn check_beyond_log(&mut self, now: Now) {
        match &self.role {
            RoleState::Coordinator(coordinator) => {
                coordinator.reject_reads_beyond_log(&mut self.shared, now.instant);
            }
            RoleState::Follower(follower) if follower.beyond_log_check.is_none() => {
                follower.request_time(&mut self.shared, now);
            }
            RoleState::Follower(_) | RoleState::Candidate(_) => {}
        }
    }

    /// Applies the entries that are committed and on this servidor's own disk. So a crash never loses what
    /// was applied.
    pub(super) fn apply_committed(&mut self, now: Instant) {
        let shared = &mut self.shared;
        let apply_up_to = shared.commit.min(shared.durable_index());
        if shared.last_applied() >= apply_up_to {
            return;
        }
        let mut effects = Vec::new();
        while shared.last_applied() < apply_up_to && !shared.disk.is_crowded() {
            let next = shared.last_applied() + 1;
            let entry =
                std::sync::Arc::clone(shared.log.get(next).expect("what is not applied is in memory"));
            let around_apply = shared.around_apply;
            around_apply(&entry, &mut || {
                let applied = shared.state.apply(&entry);
                effects.push(shared.on_applied(now, next, applied));
            });
        }
        let applied = shared.last_applied();
        shared.log.evict_applied(applied);
        // The effects precede the answers to reads. Otherwise a client could read less than it has seen.
        if !effects.is_empty() {
            shared.outputs.push_back(Output::Applied(effects));
        }
        let answers = shared.requests.complete_reads(applied);
        shared.answer_all(answers);
        if let RoleState::Coordinator(coordinator) = &self.role {
            coordinator.publish(shared);
        }
    }

    pub(super) fn stop(&mut self, now: Now) {
        self.shared.stopping = true;
        if let RoleState::Coordinator(coordinator) = &mut self.role {
            coordinator.transfer_to_best(&mut self.shared, now);
        }
    }

    /// Whether this servidor would campaign against `rank`. For programs outside the cluster, which send
    /// Bully's `election` as an ordinary request.
    #[must_use]
    pub fn would_campaign_against(&self, rank: u64) -> bool {
        let shared = &self.shared;
        rank < shared.election_rank() && shared.is_voter() && !shared.stopping
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Returns the answer, or `None` if the write waits.
    fn write(
        &mut self,
        now: Now,
        token: RequestToken,
        deadline: Instant,
        mut write: S::Write,
    ) -> Option<Answer<S::Refusal>> {
        if S::describe(&write).required_version > self.cluster_version() {
            return Some(Answer::UnsupportedByCluster);
        }
        let Admitted { key, content_hash, recorded } = self.state.admit(&mut write);
        if let Some(recorded) = recorded {
            return self.answer_retry(
                now.instant,
                (token, deadline),
                Retry { asked: content_hash, recorded },
            );
        }
        self.requests.add_write(now.instant, token, deadline, (key, content_hash), write).err()
    }

    fn on_applied(&mut self, now: Instant, index: Index, applied: Applied<S>) -> S::Effect {
        if let Some((asked, waiting)) = applied.key.and_then(|key| self.requests.take_write(key)) {
            for (token, deadline) in waiting {
                let answer =
                    self.answer_retry(now, (token, deadline), Retry { asked, recorded: applied.recorded });
                self.answer_all(answer.map(|answer| (token, answer)));
            }
        }
        for erased in applied.erasures {
            self.log.erase(erased);
            self.repairs.note_erasure(erased);
            self.forget_lost_texts(now, [erased.into()]);
            self.persist(now, DiskWrite::Erase(erased));
        }
        if let Some(publication) = applied.publication {
            self.publishing.enqueue(index, publication);
        }
        applied.effect
    }

    pub(super) fn on_rank(&mut self, rank: u64) {
        // Once the log assigns a rank, no input changes it.
        if self.voter_set().rank_of(&self.me.name).is_none() {
            self.rank = rank;
        }
    }
}
