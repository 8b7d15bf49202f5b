use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Operations by their names on the wire. `post` and `reply` stand for `publish` or `message`, and `call` for one that starts a call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Rights {
    /// What the person may do to their own messages.
    pub own: Vec<String>,
    /// What they may do to the messages of others.
    pub others: Vec<String>,
    /// What else they may do to the messages of accounts that were deactivated or deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub departed: Vec<String>,
    /// What they may do to the conversation.
    pub here: Vec<String>,
    /// Whether they are the last active member of a private channel, who cannot leave it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_last_member: bool,
}
