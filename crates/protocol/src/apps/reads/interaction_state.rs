use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::InteractionState;
use crate::layout::Choice;
use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells what has become of a command or a press of the asker in the last half hour.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeInteraction {
    /// The index that `run_command`, `press` or `interact` was answered with.
    pub interaction: Index,
}

/// A command or a press.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct InteractionInfo {
    /// What has become of it.
    pub state: InteractionState,
    /// The bot that it is for.
    pub bot: String,
    /// The bot's objections to a submission, by `block_id`, until the modal is closed or submitted again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub errors: Option<BTreeMap<String, String>>,
    /// The bot's suggestions, for two minutes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub options: Option<Vec<Suggestion>>,
}

/// An option of an external menu. Its JSON text is the value that chooses it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Suggestion {
    /// The option.
    #[serde(flatten)]
    pub choice: Choice,
    /// Shows that the bot has offered this label and value to the asker.
    pub proof: String,
}

impl QueryHandler for DescribeInteraction {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }
}
