//! What the socket brings.

use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    EventsApi,
    SlashCommands,
    Interactive,
}

#[derive(Deserialize)]
pub(crate) struct Envelope {
    envelope_id: String,
    #[serde(rename = "type")]
    pub(crate) kind: Kind,
    pub(crate) payload: Value,
    #[serde(default)]
    pub(crate) accepts_response_payload: bool,
    #[serde(default)]
    pub(crate) retry_attempt: u32,
    #[serde(default)]
    pub(crate) retry_reason: String,
    /// The index of a command, or of anything else for which a person waits.
    pub(crate) interaction: Option<u64>,
    #[serde(default)]
    pub(crate) expires_in_ms: u64,
}

impl Envelope {
    pub(crate) fn asks_for_options(&self) -> bool {
        self.payload["type"] == "block_suggestion"
    }

    pub(crate) fn acknowledgement(&self) -> Value {
        json!({ "envelope_id": self.envelope_id })
    }

    /// Asks the gateway to repeat an event later.
    pub(crate) fn failure(&self, reason: &str) -> Value {
        json!({ "envelope_id": self.envelope_id, "failed": reason })
    }
}
