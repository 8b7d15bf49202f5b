use papo_protocol::log::Name;
use papo_protocol::operation::{ConversationRef, OperationReply, SendMessage};
use papo_protocol::{Record, Refusal};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::messages::operations::extensions::{apply_message, authorize_reply};
use crate::operation::{ApplyContext, Rule};

impl Rule for SendMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        authorize_reply(&mut self.extensions, chat, author, ConversationRef::User(&self.dst), entry)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        apply_message(&self.extensions, chat, context, ConversationRef::User(&self.dst))?;
        chat.note_partners(context.author, self.dst.id(context.index));
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        // Like `people`, it is not for a client that only claims a name.
        let recipient = self.dst.name().and_then(|dst| chat.user_names().find(dst));
        let recipient =
            recipient.filter(|user| chat.user_names().find(author).is_none_or(|me| chat.may_see(me, *user)));
        let status = recipient
            .and_then(|user| chat.status(user, chat.wall_time()))
            .filter(|_| chat.is_protected(author));
        OperationReply {
            recipient_status: status.map(Box::new),
            ..OperationReply::message_sent("Mensagem privada enviada.")
        }
    }
}

impl NoConsequences for SendMessage {}
