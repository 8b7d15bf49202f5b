use papo_protocol::query::{DescribeInteraction, InteractionInfo, QueryReply};
use papo_protocol::{Operation, Refusal};

use crate::apps;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for DescribeInteraction {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let own =
            asker.chat.apps.interaction(self.interaction).filter(|interaction| interaction.user == user);
        let interaction = own.ok_or(Refusal::NoSuchInteraction)?;
        let bot = asker.chat.accounts.user_names().display(interaction.bot).to_owned();
        let mut info = InteractionInfo { state: interaction.state, bot, errors: None, options: None };
        let reply = |info| QueryReply::DescribeInteraction(Box::new(info));
        let Some(kept) = asker.chat.apps.answers.get(self.interaction) else {
            return Ok(Plan::Reply(reply(info)));
        };
        let menu = interaction.menu.unwrap_or_default();
        Ok(Plan::read(
            move |tables| tables.entry(kept.entry),
            move |entry, chat, _| {
                if let Some(Operation::AnswerInteraction(answer)) =
                    entry.as_ref().and_then(|entry| entry.payload.operation())
                {
                    let sign = |choice| apps::sign_suggestion(chat, menu, choice);
                    info.errors = answer.parsed_errors();
                    info.options =
                        answer.parsed_options().map(|options| options.into_iter().filter_map(sign).collect());
                }
                Ok(reply(info))
            },
        ))
    }
}
