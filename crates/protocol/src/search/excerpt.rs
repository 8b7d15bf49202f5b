use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;

/// The piece of a text file in which a search has found its words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Excerpt {
    /// One of the message's files.
    pub file: FileId,
    /// One line of plain text. It has `…` at each end at which the file goes on.
    pub text: String,
}
