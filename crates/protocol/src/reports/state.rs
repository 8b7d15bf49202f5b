//! What a hook says about one alert, pull request or job. It has only numbers, because applying an entry must not depend on a text.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How bad a reported state is.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// It is over. What follows starts another message.
    Resolved,
    /// It needs nobody's attention.
    #[default]
    Info,
    /// An alert that can wait.
    Warning,
    /// Any other alert.
    Critical,
}

/// One state of what a key stands for. A gateway makes its hashes with the hook's token, so nobody can guess a text from the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ReportedState {
    /// The hash of the sender's key.
    pub key: u64,
    /// How bad it is.
    pub severity: Severity,
    /// When it began by the sender's clock, in microseconds, and its place among the states of that moment. Without this, states count in
    /// the order in which they arrive.
    pub order: Option<(i64, u32)>,
    /// The hash of its texts and its severity.
    pub digest: u64,
    /// How many alerts of its group fire.
    pub firing_count: u32,
    /// The hashes of those alerts, or of a sample of them.
    pub firing: Vec<u64>,
    /// The same for the alerts that are over, or the hash of the event that has brought this state.
    pub over: Vec<u64>,
    /// Whether it starts no message, like the success of a job.
    pub only_updates: bool,
    /// Whether the thread of a message that it starts is told of it too, because the next state replaces all that it says.
    pub opens_thread: bool,
}

impl ReportedState {
    /// The key of the message which says that a hook's calls have stopped.
    pub const SILENCE: u64 = 0;

    /// The most hashes in `firing`, and in `over`.
    pub const MAX_SAMPLE: usize = 50;
}

/// The report for which a message or an edit is written.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reported {
    /// The id of the hook.
    pub hook: u64,
    /// What it has said.
    pub state: ReportedState,
}
