//! Holds an interaction against what its bot has offered. That needs texts, so it happens where the request enters.

use super::Interact;
use crate::Control;
use crate::layout::Values;
use crate::log::Text;

impl Interact {
    /// A bot that knows only presses must still get those of its controls when a page draws them from a layout.
    pub fn as_control(&self, controls: Vec<Control>) -> Option<Text> {
        let block_id = plain(self.block_id.as_ref());
        let action_id = plain(self.action_id.as_ref());
        let mut control = controls
            .into_iter()
            .find(|control| control.block_id == block_id && control.action_id == action_id)?;
        if !control.options.is_empty() {
            let values = Values::parse(plain(self.values.as_ref())).ok()?;
            let value = values.get(block_id, action_id)?.first()?;
            control.options = vec![control.options.into_iter().find(|option| option.value == *value)?];
        }
        serde_json::to_string(&control).ok().map(Text::from)
    }
}

/// The text, or nothing if it is absent or erased.
pub fn plain(text: Option<&Text>) -> &str {
    text.and_then(Text::as_str).unwrap_or_default()
}
