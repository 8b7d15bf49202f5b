//! Logs what the core's supervision of calls decides. Requests to LiveKit are left to the driver, which has the network.

use papo_chat::{CallAction, Live};
use papo_livekit::Eviction;
use papo_protocol::CallRoom;

use crate::submitter::Context;

/// Judges one of the coordinator's polls, and returns who must leave. `rooms` is `None` if LiveKit has not answered.
pub(crate) fn supervise(cx: &mut Context<'_>, live: &mut Live, rooms: Option<&[CallRoom]>) -> Vec<Eviction> {
    let mut evictions = Vec::new();
    let time = cx.replica.wall_time(cx.now);
    for action in
        live.calls.supervise_calls(&mut live.signals, cx.replica.chat(), cx.now.instant, time, rooms)
    {
        match action {
            CallAction::Remove { room, identity } => evictions.push(Eviction::participant(room, identity)),
            CallAction::Close { room } => evictions.push(Eviction::everybody(room)),
            CallAction::Log(operation) => {
                cx.write(None, operation);
            }
        }
    }
    evictions
}
