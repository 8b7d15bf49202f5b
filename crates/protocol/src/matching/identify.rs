use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Why somebody does not get an account that may be theirs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    /// Somebody uses it in another way.
    #[default]
    InUse,
    /// Nobody vouches for the address that they share.
    Unverified,
    /// It is deactivated.
    Deactivated,
    /// Their login was disconnected from it.
    Disconnected,
    /// It was deleted.
    Deleted,
    /// They share only a name.
    SameName,
    /// Another account fits as well.
    Ambiguous,
    /// The source has named somebody else for it.
    OtherPerson,
}
