use papo_protocol::log::Name;
use papo_protocol::operation::{ConversationRef, OperationReply, SendMessage};
use papo_protocol::{Record, Refusal};

use super::extensions::{apply_message, authorize_reply};
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, preferences, timekeeping};

impl Rule for SendMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        authorize_reply(&mut self.extensions, chat, author, ConversationRef::User(&self.dst), entry)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        apply_message(&self.extensions, chat, context, ConversationRef::User(&self.dst))?;
        chat.channels.note_partners(context.author, self.dst.id(context.index));
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        // Like `people`, it is not for a client that only claims a name.
        let recipient = self.dst.name().and_then(|dst| chat.accounts.user_names().find(dst));
        let recipient = recipient.filter(|user| {
            chat.accounts.user_names().find(author).is_none_or(|me| chat.channels.may_see(me, *user))
        });
        let status = recipient
            .and_then(|user| preferences::status(chat, user, timekeeping::wall_time(chat)))
            .filter(|_| accounts::is_protected(chat, author));
        OperationReply {
            recipient_status: status.map(Box::new),
            ..OperationReply::message_sent("Mensagem privada enviada.")
        }
    }
}

impl NoConsequences for SendMessage {}
