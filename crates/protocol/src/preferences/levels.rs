use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Of which messages of a conversation a user is notified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NotifyLevel {
    /// Of every message.
    All,
    /// Of mentions, and of replies in the threads that they follow.
    Mentions,
    /// Of none.
    None,
}
