use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{normalize_line, require};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

const MAX_CHARACTERS: usize = 64;

/// Sets or removes the name of the team. The previous one is erased. The author is an administrator or an operator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetTeamName {
    /// Up to 64 characters. Without it, or if it is empty, the name is removed.
    pub name: Option<Text>,
}

impl SetTeamName {
    /// The request.
    pub const fn new(name: Option<Text>) -> Self {
        Self { name }
    }
}

impl OperationHandler for SetTeamName {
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
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let characters = normalize_line(&mut self.name).unwrap_or(0);
        if characters == 0 {
            self.name = None;
        }
        let name = self.name.as_ref().and_then(Text::as_str).unwrap_or_default();
        require(
            characters <= MAX_CHARACTERS && !name.contains(char::is_control),
            "name",
            "um nome de até 64 caracteres, sem caracteres de controle",
            "a name of up to 64 characters, without control characters",
        )
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.name.iter_mut().map(|name| Field::Text("name", name)).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::TeamName.of_chat())
    }
}
