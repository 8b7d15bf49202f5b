//! The report with which a gateway tests the way of a message: through a broker to the coordinator, and back through a proxy.
//!
//! It travels in a request for `features`, and its echo is a tip. So brokers and proxies pass both on like any other.

use serde::{Deserialize, Serialize};

use crate::clock::{Lamport, WallTime};
use crate::wire::Service;
use crate::wire::limits::Limits;
use crate::wire::message::{self, Opened};
use crate::{ConversationName, ConversationTopic};

/// What a gateway says of itself, once a second.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct GatewayReport {
    /// Random for each process.
    pub id: u32,
    /// Its host and its port.
    pub name: String,
    /// How long it has served.
    pub uptime_ms: u64,
    /// How many reports in a row have had no echo.
    pub missed_echoes: u32,
    /// For how many reports in a row its web server has run no new task.
    pub missed_turns: u32,
    /// Whether it was told to stop, so that this is its last report.
    pub has_stopped: bool,
}

#[derive(Serialize, Deserialize)]
struct Data<R> {
    gateway_report: R,
}

impl GatewayReport {
    /// Encodes the request.
    pub fn encode(&self) -> Vec<u8> {
        let data = Data { gateway_report: self };
        message::write(Service::FEATURES.as_str(), &data, WallTime::UNIX_EPOCH, Lamport::default())
    }

    /// Returns the report in a request for `features`, if there is one.
    pub fn decode(payload: &[u8]) -> Option<Self> {
        let data: Data<Self> = Opened::open(payload, &Limits::SMALL).ok()?.read().ok()?;
        Some(data.gateway_report)
    }

    /// The topic of the echo. No conversation has such a secret.
    pub fn echo_topic(&self) -> ConversationTopic {
        let of = ConversationName::Channel("gateway".to_owned());
        ConversationTopic { of, secret: Some(format!("echo-{}", self.id)) }
    }
}
