use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Lets a bot go on at the present. It gets none of the events, commands and presses that wait for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "bot", &mut self.bot)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = self.bot.id(context.index);
        if context.is_imported || !chat.may_manage_bot(context.author, bot) {
            return Err(Refusal::Denied);
        }
        chat.skip_backlog(bot, context.index);
        Ok(())
    }
}

impl Consequences for SkipBacklog {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: false, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
