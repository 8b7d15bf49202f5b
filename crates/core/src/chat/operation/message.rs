use serde::{Deserialize, Serialize};

use super::{ApplyContext, ConversationRef, Field, OperationHandler, OperationReply, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Name, NameKind, NameRef, Text};

/// Sends a private message.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SendMessage {
    /// The recipient.
    pub dst: NameRef,
    /// The text.
    pub message: Text,
}

impl OperationHandler for SendMessage {
    fn since_version(&self) -> u32 {
        1
    }

    fn requester(&self) -> Requester {
        Requester::Named
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "dst", &mut self.dst), Field::Text("message", &mut self.message)]
    }

    fn author_key(&self) -> &'static str {
        "src"
    }

    fn text(&self) -> Option<&Text> {
        Some(&self.message)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::User(&self.dst))
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        chat.users.require(&self.dst, Refusal::NoSuchRecipient)
    }

    fn answer(&self, _: &ChatState, _: &Name) -> OperationReply {
        OperationReply::message_sent("Mensagem privada enviada.")
    }
}
