use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Why two accounts may belong to one person.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Likeness {
    /// They have, had or claim the same address.
    #[default]
    Address,
    /// One has the name of the other, with a number.
    #[serde(rename = "name")]
    NumberedName,
    /// An administrator has said so.
    Administrator,
}
