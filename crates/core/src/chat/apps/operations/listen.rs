use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::listeners::Listener;
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Notes that the author, a bot, receives events. A gateway sends this when the bot first connects.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Listen {
    /// Whether the chat is to keep the bot's position from now on, as Socket Mode needs it.
    #[serde(default)]
    pub keep_position: bool,
}

impl Listen {
    /// The request.
    pub const fn new(keep_position: bool) -> Self {
        Self { keep_position }
    }
}

impl OperationHandler for Listen {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.require_bot(context.author)?;
        context.require(true)?;
        if self.keep_position {
            chat.keep_position_of(bot, context);
        } else {
            chat.apps.listeners.entry(bot).or_insert(Listener::Stream);
        }
        Ok(())
    }
}

impl Consequences for Listen {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().requires(Matter::Activation.of_user(author))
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
        true
    }
}
