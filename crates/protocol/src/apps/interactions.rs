use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// For how long a bot can answer an interaction.
pub const ANSWER_TIME: Duration = Duration::from_mins(30);

/// What has become of a command or a press.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum InteractionState {
    /// The bot has not acknowledged it yet.
    Waiting,
    /// The bot has acknowledged it.
    Answered,
    /// The bot has not acknowledged it in time, and no longer gets it.
    Expired,
}

/// What a person does with `interact`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum InteractionKind {
    /// Uses an element of a layout.
    #[default]
    Action,
    /// Submits a modal.
    Submit,
    /// Closes a modal.
    Close,
    /// Asks for the options of an external menu.
    Suggest,
    /// Runs a shortcut.
    Shortcut,
    /// Opens a tab of the conversation with a bot.
    OpenHome,
}
