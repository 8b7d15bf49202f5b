use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::layout::Choice;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{InteractionState, Operation, Refusal};
use crate::log::Index;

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

impl QueryRule for DescribeInteraction {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let own = asker.chat.interaction(self.interaction).filter(|interaction| interaction.user == user);
        let interaction = own.ok_or(Refusal::NoSuchInteraction)?;
        let bot = asker.chat.user_names().display(interaction.bot).to_owned();
        let mut info = InteractionInfo { state: interaction.state, bot, errors: None, options: None };
        let reply = |info| QueryReply::DescribeInteraction(Box::new(info));
        let Some(&kept) = asker.chat.apps.answers.get(&self.interaction) else {
            return Ok(Plan::Reply(reply(info)));
        };
        let menu = interaction.menu.unwrap_or_default();
        Ok(Plan::read(
            move |tables| tables.entry(kept.entry),
            move |entry, chat, _| {
                if let Some(Operation::AnswerInteraction(answer)) =
                    entry.as_ref().and_then(|entry| entry.payload.operation())
                {
                    let sign = |choice| chat.sign_suggestion(menu, choice);
                    info.errors = answer.parsed_errors();
                    info.options =
                        answer.parsed_options().map(|options| options.into_iter().filter_map(sign).collect());
                }
                Ok(reply(info))
            },
        ))
    }
}
