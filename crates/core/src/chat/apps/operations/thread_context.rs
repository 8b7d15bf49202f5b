use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::assistants::partner_in_chat;
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::messages::operations::target;
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, LastingId, Record, Refusal};
use crate::log::{Index, Name, NameKind, NameRef};

/// Tells an assistant which channel the author now means in a chat with it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetThreadContext {
    /// The index of the chat's first message.
    pub target: Index,
    /// The id of the channel, from `ids`. It is left out unless both may read that channel.
    #[schemars(with = "Option<String>")]
    pub context: Option<LastingId>,
    /// The other one in the conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl SetThreadContext {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index, context: Option<LastingId>) -> Self {
        Self { target, context, dst: None }
    }
}

impl OperationHandler for SetThreadContext {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.dst.iter_mut().map(|name| Field::ExistingName(NameKind::User, "dst", name)).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        self.dst.as_ref().map(ConversationRef::User)
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(Matter::ThreadContext.of_entry(self.target))
    }
}

impl Rule for SetThreadContext {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let dst = partner_in_chat(chat, author, entry)?;
        let user = chat.user_names().find(author).ok_or(Refusal::NoSuchMessage)?;
        let bot = dst.name().and_then(|name| chat.user_names().find(name)).ok_or(Refusal::NotABot)?;
        // The bot gets this record too.
        self.context.take_if(|id| chat.shared_context(user, bot, *id).is_none());
        self.dst = Some(dst);
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(!chat.is_bot(context.author))?;
        target::require_changeable(chat, context, self.target, self.conversation())?;
        chat.require_bot(self.dst.as_ref().map_or(0, |dst| dst.id(context.index)))?;
        chat.note(Change::ThreadContext);
        Ok(())
    }
}

impl NoConsequences for SetThreadContext {}
