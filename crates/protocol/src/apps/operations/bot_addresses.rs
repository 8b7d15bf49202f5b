use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Lets a bot see everybody's e-mail address, or takes that back. The author is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetBotAddresses {
    /// The bot.
    pub bot: NameRef,
    /// Whether it no longer sees them.
    #[serde(default)]
    pub remove: bool,
}

impl SetBotAddresses {
    /// The request.
    pub const fn new(bot: NameRef, remove: bool) -> Self {
        Self { bot, remove }
    }
}

impl OperationHandler for SetBotAddresses {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "bot", &mut self.bot)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects = Effects::new().switches(ConflictKey::BotAddresses.of_user(&self.bot), !self.remove);
        if self.remove { effects } else { effects.allowed_by(ConflictKey::Role.of_user(author)) }
    }
}
