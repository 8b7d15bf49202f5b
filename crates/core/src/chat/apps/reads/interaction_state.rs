use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::{InteractionState, Refusal};
use crate::log::Index;

/// Tells what has become of a command or a press of the asker in the last half hour.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct DescribeInteraction {
    /// The index that `run_command` or `press` was answered with.
    pub interaction: Index,
}

/// A command or a press.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct InteractionInfo {
    /// What has become of it.
    pub state: InteractionState,
    /// The bot that it is for.
    pub bot: String,
}

impl QueryHandler for DescribeInteraction {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let own = asker.chat.interaction(self.interaction).filter(|interaction| interaction.user == user);
        let interaction = own.ok_or(Refusal::NoSuchInteraction)?;
        let bot = asker.chat.user_names().display(interaction.bot).to_owned();
        Ok(Plan::Reply(QueryReply::DescribeInteraction(Box::new(InteractionInfo {
            state: interaction.state,
            bot,
        }))))
    }
}
