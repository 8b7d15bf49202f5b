use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::listeners::Listener;
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Notes that the author, a bot, receives events. A gateway sends this when the bot first connects.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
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
        Effects::new().requires(Matter::Activation.of_user(author))
    }
}

impl Rule for Listen {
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

impl NoConsequences for Listen {}
