//! Keeps a command or a press from running late. A silent connection may deliver it minutes after it was sent, and the clock of a device
//! proves nothing. So the page first asks for a `deadline` by the gateway's clock, and sends that with the request.

use std::time::Duration;

use papo_client::{Ask, Operation, RequestId};
use papo_protocol::wire::json::Bounds;
use serde_json::{Value, json};

use crate::feed::position::wall_time;

pub(super) const NAME: &str = "deadline";
const TRAVEL_TIME: Duration = Duration::from_secs(15);

pub(super) fn answer(request: &Value) -> String {
    let deadline = wall_time().plus(TRAVEL_TIME).as_micros();
    json!({ "event": NAME, "request_id": request["request_id"], NAME: deadline }).to_string()
}

/// Returns the answer to a request whose deadline has passed.
pub(super) fn refusal(id: &RequestId, ask: &Ask, request: &str) -> Option<String> {
    if !matches!(ask, Ask::Do(Operation::RunCommand(_) | Operation::Press(_) | Operation::Interact(_))) {
        return None;
    }
    let keys = Bounds { keys: Some(&[NAME]), ..Bounds::REQUEST }.parse(request.as_bytes()).ok()?;
    let is_late = keys[NAME].as_u64()? < wall_time().as_micros();
    let answer =
        json!({ "event": "answer", "request_id": id.to_string(), "outcome": "refused", "reason": "offline" });
    is_late.then(|| answer.to_string())
}
