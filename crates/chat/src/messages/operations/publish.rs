use papo_protocol::log::Name;
use papo_protocol::operation::{ConversationRef, OperationReply, SendToChannel};
use papo_protocol::{Record, Refusal};

use super::extensions::{apply_message, authorize_reply};
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for SendToChannel {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        authorize_reply(&mut self.extensions, chat, author, ConversationRef::Channel(&self.channel), entry)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        apply_message(&self.extensions, chat, context, ConversationRef::Channel(&self.channel))
    }

    fn answer(&self, _: &ChatState, _: &Name) -> OperationReply {
        OperationReply::message_sent("Mensagem publicada.")
    }
}

impl NoConsequences for SendToChannel {}
