use schemars::JsonSchema;

use super::extensions::message_encoding;
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{
    ApplyContext, ConversationRef, Extensions, Field, Mentions, MentionsAll, OperationHandler,
    OperationReply, Requester,
};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Record, Refusal};
use crate::log::{Index, Name, NameKind, NameRef, Text};

/// Sends a private message.
#[derive(Clone, Debug, PartialEq, Eq, Hash, JsonSchema)]
pub struct SendMessage {
    /// The recipient.
    pub dst: NameRef,
    /// The text. With `files` it may be left out.
    #[schemars(with = "Option<Text>")]
    pub message: Text,
    /// The optional keys.
    #[schemars(flatten)]
    pub extensions: Extensions,
}

message_encoding!(SendMessage, dst);

impl OperationHandler for SendMessage {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Named,
            author_key: "src",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        facts.requester = self.extensions.requester();
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let fields = [
            Field::ExistingName(NameKind::User, "dst", &mut self.dst),
            Field::Text("message", &mut self.message),
        ];
        fields.into_iter().chain(self.extensions.mentions.fields_mut()).collect()
    }

    fn text(&self) -> Option<&Text> {
        Some(&self.message)
    }

    fn mentions_mut(&mut self) -> Option<(&Text, &mut Mentions, &mut MentionsAll)> {
        Some((&self.message, &mut self.extensions.mentions, &mut self.extensions.mentions_all))
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::User(&self.dst))
    }

    fn target_entry(&self) -> Option<Index> {
        self.extensions.reply_to
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        self.extensions.reply_to.iter_mut().collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().yields_to(Matter::BulkDeletion.of_user(author)).confidential()
    }
}

impl Rule for SendMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        self.extensions.authorize(chat, author, ConversationRef::User(&self.dst), entry)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        self.extensions.apply(chat, context, ConversationRef::User(&self.dst))?;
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
