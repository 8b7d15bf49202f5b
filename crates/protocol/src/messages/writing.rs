use serde::{Deserialize, Serialize};

use crate::log::Index;

/// How a message or an edit belongs to other entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct Writing {
    /// The message whose text this one continues. It then notifies only the people whom it mentions.
    pub after: Option<Index>,
    /// Whether a `controls` follows. An edit leaves the old layout until then, so that readers never see the message without one.
    pub layout_follows: bool,
    /// Whether an edit brings more of a streamed text. Its mentions do not call anybody again whom the message has called.
    pub is_streamed: bool,
}
