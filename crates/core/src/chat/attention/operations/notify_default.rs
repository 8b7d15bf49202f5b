use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, NotifyLevel, Refusal};
use crate::log::NameRef;

/// Chooses the level of all channels for which the author has chosen none. Groups and private conversations keep theirs.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetDefaultLevel {
    /// The level. It is `mentions` at first.
    pub level: NotifyLevel,
}

impl SetDefaultLevel {
    /// The request for this level.
    pub const fn new(level: NotifyLevel) -> Self {
        Self { level }
    }
}

impl OperationHandler for SetDefaultLevel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(Matter::DefaultLevel.of_user(author))
    }
}

impl Rule for SetDefaultLevel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let levels = &mut chat.attention.default_levels;
        match self.level {
            NotifyLevel::Mentions => levels.remove(&context.author),
            NotifyLevel::All | NotifyLevel::None => levels.insert(context.author, self.level),
        };
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for SetDefaultLevel {}
