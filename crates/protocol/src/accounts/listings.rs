use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a directory says about a person's access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum DirectoryStatus {
    /// They may come in.
    Active,
    /// They may not.
    Inactive,
    /// The directory no longer has them.
    Deleted,
}
