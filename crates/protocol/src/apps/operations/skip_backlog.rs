use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Lets a bot go on at the present. It gets none of the events, commands and presses that wait for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SkipBacklog {
    /// The bot, which the author manages.
    pub bot: NameRef,
}

impl SkipBacklog {
    /// The request.
    pub const fn new(bot: NameRef) -> Self {
        Self { bot }
    }
}

impl OperationHandler for SkipBacklog {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "bot", &mut self.bot)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
