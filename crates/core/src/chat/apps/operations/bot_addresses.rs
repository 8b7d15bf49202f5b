use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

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
        let effects = Effects::new().switches(Matter::BotAddresses.of_user(&self.bot), !self.remove);
        if self.remove { effects } else { effects.allowed_by(Matter::Role.of_user(author)) }
    }
}

impl Rule for SetBotAddresses {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        chat.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = chat.require_bot(self.bot.id(context.index))?;
        if self.remove {
            chat.apps.address_readers.remove(&bot);
        } else {
            chat.apps.address_readers.insert(bot);
        }
        // The bot's list of people is stale now.
        chat.note(Change::Account { user: bot });
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetBotAddresses {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        self.remove.then(|| format!("e-mail addresses were hidden from the bot {}", scene.user(&self.bot)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(if self.remove { AuditAction::HideAddresses } else { AuditAction::ShowAddresses }))
    }
}
