use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantNames};

/// Who may register a new name, as an administrator or an operator has chosen.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    JsonSchema,
    EnumString,
    IntoStaticStr,
    VariantNames,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum RegistrationRule {
    /// Anybody, until the chat has a team. Then people with an invitation, and clients that have a key or were let in.
    #[default]
    Auto,
    /// Anybody who reaches the chat.
    Open,
    /// Only people with an invitation from an administrator or an operator.
    Invite,
    /// Only people with an invitation from an operator.
    Closed,
}
