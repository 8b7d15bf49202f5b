use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the commands of bots that the asker can run, and those of the bots that they manage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Commands {}

/// The commands of bots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CommandList {
    /// Sorted by name.
    pub commands: Vec<CommandInfo>,
    /// The names that no bot can have.
    pub built_in: Vec<String>,
}

/// One command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CommandInfo {
    /// Its name, without the slash.
    pub name: String,
    /// What it does. This may be empty.
    pub description: String,
    /// The bot that gets it.
    pub bot: String,
}

impl QueryHandler for Commands {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
