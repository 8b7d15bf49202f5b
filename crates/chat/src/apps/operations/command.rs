use papo_protocol::Refusal;
use papo_protocol::apps::commands::MAX_COMMANDS;
use papo_protocol::log::Index;
use papo_protocol::operation::SetCommand;

use crate::apps::commands::{Command, built_in};
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps, programs};

impl Rule for SetCommand {
    /// A later release may have more built-in commands, so applying must not depend on them.
    fn check_texts(&self, _: &ChatState, _: Index) -> Result<(), Refusal> {
        if !self.remove && built_in().any(|name| name == self.name) {
            Err(Refusal::BuiltInCommand)
        } else {
            Ok(())
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = apps::require_bot(chat, self.bot.id(context.index))?;
        context.require(programs::may_manage_bot(chat, context.author, bot))?;
        match chat.apps.commands.get(&self.name) {
            Some(command) if command.bot != bot => return Err(Refusal::CommandTaken),
            None if !self.remove && chat.apps.commands.len() >= MAX_COMMANDS => {
                return Err(Refusal::TooManyCommands);
            }
            Some(_) | None => {}
        }
        apps::remove_commands(chat, |name, _| name == self.name);
        if self.remove {
            apps::expire_interactions(chat, |interaction| interaction.command.as_ref() == Some(&self.name));
        } else {
            let description =
                ErasableText::new(context.index, self.description.as_ref().unwrap_or(&"".into()));
            chat.apps.commands.insert(self.name.clone(), Command { bot, description });
        }
        Ok(())
    }
}

impl Consequences for SetCommand {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.apps.commands.get(&self.name)?;
        Some(format!("the command /{} was {}", self.name, if self.remove { "removed" } else { "changed" }))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
