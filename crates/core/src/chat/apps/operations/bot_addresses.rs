use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Lets a bot see everybody's e-mail address, or takes that back. The author is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        5
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "bot", &mut self.bot)]
    }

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
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects = Effects::new().switches(Matter::BotAddresses.of_user(&self.bot), !self.remove);
        if self.remove { effects } else { effects.allowed_by(Matter::Role.of_user(author)) }
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        self.remove.then(|| format!("e-mail addresses were hidden from the bot {}", scene.user(&self.bot)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(if self.remove { LaterAction::HideAddresses } else { LaterAction::ShowAddresses }))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
