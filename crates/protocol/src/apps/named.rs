use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A person or a channel that was named to a bot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedId {
    /// The name as it was given, after `@` or `#`.
    pub name: String,
    /// Its lasting id.
    pub id: String,
}
