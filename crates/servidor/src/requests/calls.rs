//! Logs what the core's supervision of calls decides. Requests to LiveKit are left to the driver, which has the network.

use papo_access::Received;
use papo_core::chat::{CallAction, CallRoom, ChatState, Operation};
use papo_core::clock::Now;
use papo_core::replica::Replica;
use papo_livekit::Eviction;

use super::ClientRequests;

impl<B> ClientRequests<B> {
    /// Turns calls on.
    pub const fn offer_calls(&mut self) {
        self.live.offer_calls();
    }

    /// Judges one of the coordinator's polls, and returns who must leave. `rooms` is `None` if LiveKit has not answered.
    pub fn supervise_calls(
        &mut self,
        now: Now,
        replica: &mut Replica,
        rooms: Option<&[CallRoom]>,
    ) -> Vec<Eviction> {
        let mut evictions = Vec::new();
        for action in self.live.supervise_calls(replica.chat(), now.instant, replica.wall_time(now), rooms) {
            match action {
                CallAction::Remove { room, identity } => {
                    evictions.push(Eviction::participant(room, identity));
                }
                CallAction::Close { room } => evictions.push(Eviction::everybody(room)),
                CallAction::Log(operation) => {
                    self.submit(now, replica, None, operation.into());
                }
            }
        }
        evictions
    }

    /// Sets what is wrong with LiveKit, for `status`.
    pub(crate) fn know_calls_problem(&mut self, problem: Option<String>) {
        self.about.calls_problem = problem;
    }

    /// Whether the request would start a call that nobody could join.
    pub(super) fn starts_unavailable_call(&self, chat: &ChatState, request: &Received) -> bool {
        request.extras.call
            && request.body.operation().and_then(Operation::text).is_some()
            && !self.live.are_calls_available(chat)
    }
}
