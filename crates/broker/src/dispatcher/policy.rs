use std::time::Duration;

use papo_protocol::wire::limits::REQUEST_BYTES;
use papo_service::RateLimit;

/// The limits and timeouts of the dispatcher. All times are measured by the broker itself.
#[derive(Clone, Debug)]
pub struct Policy {
    /// The longest time from a request's arrival to its answer.
    pub deadline: Duration,
    /// A servidor that has sent no heartbeat for this long gets no requests: four heartbeats.
    pub silence: Duration,
    /// A request that a live servidor has not answered for this long is sent to another one too.
    pub patience: Duration,
    /// Unanswered requests that one servidor may have.
    pub most_in_flight: usize,
    /// Requests that may wait for a servidor with room.
    pub most_waiting: usize,
    /// Memory that all open requests together may take, in bytes.
    pub most_bytes: usize,
    /// The longest request, in bytes.
    pub most_payload: usize,
    /// The rate limit of one connection; `None` is no limit.
    pub rate: Option<RateLimit>,
    /// Whether clients with neither a key nor an account are let in. `None` leaves that to the chat.
    pub keyless: Option<bool>,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            deadline: Duration::from_secs(5),
            silence: Duration::from_millis(400),
            patience: Duration::from_secs(1),
            most_in_flight: 4096,
            most_waiting: 16_384,
            most_bytes: 64 << 20,
            most_payload: REQUEST_BYTES,
            rate: RateLimit::new(1000, 2000),
            keyless: Some(false),
        }
    }
}
