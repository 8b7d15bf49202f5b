use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What has become of a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum MailDelivery {
    /// The mail server has not taken it yet.
    Waiting,
    /// The mail server has taken it.
    Sent,
    /// The mail server has refused it for good.
    Refused,
}
