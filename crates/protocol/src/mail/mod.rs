//! E-mail: invitations, forgotten passwords, new addresses, alerts, and one mail about what somebody has missed.

pub(super) mod health;
pub mod operations;
pub(super) mod reads;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The language of a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub enum MailLanguage {
    /// Portuguese.
    #[serde(rename = "pt")]
    Portuguese,
    /// English.
    #[serde(rename = "en")]
    English,
}
