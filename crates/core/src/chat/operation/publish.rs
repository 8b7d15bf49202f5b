use serde::{Deserialize, Serialize};

use super::{ApplyContext, ConversationRef, Field, OperationHandler, OperationReply, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Name, NameKind, NameRef, Text};

/// Sends a message to a channel.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SendToChannel {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
    /// The text.
    pub message: Text,
}

impl OperationHandler for SendToChannel {
    fn since_version(&self) -> u32 {
        1
    }

    fn requester(&self) -> Requester {
        Requester::Named
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![
            Field::ExistingName(NameKind::Channel, "channel", &mut self.channel),
            Field::Text("message", &mut self.message),
        ]
    }

    fn text(&self) -> Option<&Text> {
        Some(&self.message)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_participant(context, &self.channel).map(drop)
    }

    fn answer(&self, _: &ChatState, _: &Name) -> OperationReply {
        OperationReply::message_sent("Mensagem publicada.")
    }
}
