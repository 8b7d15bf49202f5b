use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::apps::commands::normalize_name;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::invalid::{normalize_line, require};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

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
        let command = ConflictKey::Command.of_user(&self.bot).keyed(&self.name);
        Effects::new().switches(command, !self.remove)
    }
}
