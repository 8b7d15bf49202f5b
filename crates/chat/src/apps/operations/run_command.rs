use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::RunCommand;

use crate::ChatState;
use crate::apps::interactions::Interaction;
use crate::apps::{self, new_interaction};
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for RunCommand {
    /// The log cannot erase a name, and an unknown one may be anything that somebody has typed after a slash.
    fn check_texts(&self, chat: &ChatState, _: Index) -> Result<(), Refusal> {
        if chat.apps.commands.contains_key(&self.name) { Ok(()) } else { Err(Refusal::NoSuchCommand) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.apps.commands.get(&self.name).map(|command| command.bot);
        let bot =
            bot.filter(|bot| apps::may_use_bot(chat, context.author, *bot)).ok_or(Refusal::NoSuchCommand)?;
        let conversation = papo_protocol::messages::operations::target::conversation(
            self.channel.as_ref(),
            self.dst.as_ref(),
        );
        let interaction = Interaction {
            command: Some(self.name.clone()),
            thread: self.thread,
            ..new_interaction(chat, context, bot, conversation.ok_or(Refusal::NoSuchChannel)?)?
        };
        apps::add_interaction(chat, context, interaction);
        Ok(())
    }
}

impl NoConsequences for RunCommand {}
