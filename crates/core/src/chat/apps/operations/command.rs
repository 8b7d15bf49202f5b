use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::commands::{Command, MAX_COMMANDS, built_in, normalize_name};
use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::invalid::{normalize_line, require};
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

/// Gives a bot the command `/name`, changes its description, or takes it away.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetCommand {
    /// The bot, which the author manages.
    pub bot: NameRef,
    /// One word, which is not built in and which no other bot has.
    pub name: String,
    /// What the command does, in up to 200 characters.
    pub description: Option<Text>,
    /// Whether the command is taken away.
    #[serde(default)]
    pub remove: bool,
}

impl SetCommand {
    /// The most characters of a description.
    pub const DESCRIPTION_CHARS: usize = 200;

    /// The request that gives a bot a command.
    pub fn new(bot: NameRef, name: &str, description: Option<Text>) -> Self {
        Self { bot, name: name.to_owned(), description, remove: false }
    }
}

impl OperationHandler for SetCommand {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let description = self.description.as_mut().map(|text| Field::Text("description", text));
        [Field::ExistingName(NameKind::User, "bot", &mut self.bot)].into_iter().chain(description).collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if is_restored {
            return Ok(());
        }
        normalize_name(&mut self.name)?;
        let length = normalize_line(&mut self.description).unwrap_or(0);
        self.description.take_if(|_| length == 0 || self.remove);
        require(
            length <= Self::DESCRIPTION_CHARS,
            "description",
            "um texto de até 200 caracteres",
            "a text of up to 200 characters",
        )
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let command = Matter::Command.of_user(&self.bot).keyed(&self.name);
        Effects::new().switches(command, !self.remove)
    }
}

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
        chat.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = chat.require_bot(self.bot.id(context.index))?;
        context.require(chat.may_manage_bot(context.author, bot))?;
        match chat.apps.commands.get(&self.name) {
            Some(command) if command.bot != bot => return Err(Refusal::CommandTaken),
            None if !self.remove && chat.apps.commands.len() >= MAX_COMMANDS => {
                return Err(Refusal::TooManyCommands);
            }
            Some(_) | None => {}
        }
        chat.remove_commands(|name, _| name == self.name);
        if self.remove {
            chat.expire_interactions(|interaction| interaction.command.as_ref() == Some(&self.name));
        } else {
            let description =
                ErasableText::new(context.index, self.description.as_ref().unwrap_or(&"".into()));
            chat.apps.commands.insert(self.name.clone(), Command { bot, description });
        }
        Ok(())
    }
}

impl Consequences for SetCommand {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.apps.commands.get(&self.name)?;
        Some(format!("the command /{} was {}", self.name, if self.remove { "removed" } else { "changed" }))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
