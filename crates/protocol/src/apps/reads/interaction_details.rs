//! What a bot learns of an `interact`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::InteractionKind;
use crate::layout::Values;
use crate::operation::BotTab;
use crate::query::{NamedId, ViewInfo};

/// What a person has done with a layout, a modal, a shortcut or a tab.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct InteractionDetails {
    /// What they have done.
    pub kind: InteractionKind,
    /// The block of the element that was used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
    /// The element that was used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action_id: Option<String>,
    /// The shortcut.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub callback_id: Option<String>,
    /// The tab that was opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tab: Option<BotTab>,
    /// What was typed into the menu that needs suggestions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The values of all elements.
    #[serde(default)]
    pub values: Values,
    /// The ids of the people and channels among the values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub picks: Vec<NamedId>,
    /// What the bot had stored with the layout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The view as it was then, without its content.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub view: Option<ViewInfo>,
    /// Whether a whole stack of modals was closed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub cleared: bool,
}
