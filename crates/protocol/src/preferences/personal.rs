use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a person says about being away.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PersonStatus {
    /// Their words.
    pub text: String,
    /// When it ends, if it does so by itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}
