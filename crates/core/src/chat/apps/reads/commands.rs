use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::apps::commands::built_in;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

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

impl QueryRule for Commands {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user.unwrap_or(OPERATOR);
        let is_listed = |bot| chat.may_use_bot(user, bot) || chat.may_manage_bot(user, bot);
        let listed = chat.apps.commands.iter().filter(|(_, command)| is_listed(command.bot));
        let commands = listed.map(|(name, command)| CommandInfo {
            name: name.clone(),
            description: command.description.text.to_string(),
            bot: chat.user_names().display(command.bot).to_owned(),
        });
        let list =
            CommandList { commands: commands.collect(), built_in: built_in().map(str::to_owned).collect() };
        Ok(Plan::Reply(QueryReply::Commands(Box::new(list))))
    }
}
