use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;

/// One attempt to send a mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MailAttempt {
    /// The `index` of the request that asked for the mail.
    pub index: Index,
    /// When the attempt ended.
    pub timestamp: String,
    /// The address, if the mail was an invitation or a test. Who has private messages is not for administrators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether it was a test.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test: bool,
    /// Why it failed, in the words of the mail server or the network. Absent if the server has taken the mail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
}
