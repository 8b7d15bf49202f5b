//! What the operations have in common by which people mark a message for themselves.
//!
//! They name its conversation, so that a backup drops them with it. But they are private, so no conversation shows them.

use crate::chat::messages::operations::target;
use crate::chat::operation::{ApplyContext, ConversationRef};
use crate::chat::views::{Change, Mark};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{Index, NameRef};

/// Defines such an operation: `target`, the given fields, and those that the servidor sets.
macro_rules! mark_operation {
    (
        $(#[$doc:meta])+ $Operation:ident { $($(#[$field_doc:meta])+ $field:ident: $Type:ty,)* }
    ) => {
        $(#[$doc])+
        #[derive(Clone, Debug, Default, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
        pub struct $Operation {
            /// The index of the message.
            pub target: crate::log::Index,
            $($(#[$field_doc])+ #[serde(default)] pub $field: $Type,)*
            /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
            #[schemars(skip)]
            pub channel: Option<crate::log::NameRef>,
            /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
            #[schemars(skip)]
            pub dst: Option<crate::log::NameRef>,
            /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
            #[schemars(skip)]
            pub thread: Option<crate::log::Index>,
        }

        impl $Operation {
            fn marked(&self) -> super::mark::Marked<'_> {
                super::mark::Marked::new(self.target, self.thread, self.channel.as_ref(), self.dst.as_ref())
            }
        }
    };
}
pub(super) use mark_operation;

/// The methods that the handlers of all such operations share.
macro_rules! mark_handler {
    () => {
        fn fields_mut(&mut self) -> Vec<crate::chat::operation::Field<'_>> {
            crate::chat::messages::operations::target::fields(&mut self.channel, &mut self.dst)
        }

        fn target_entry(&self) -> Option<crate::log::Index> {
            Some(self.target)
        }

        fn references_mut(&mut self) -> Vec<&mut crate::log::Index> {
            [&mut self.target].into_iter().chain(&mut self.thread).collect()
        }
    };
}
pub(super) use mark_handler;

/// The method that the rules of all such operations share.
macro_rules! mark_rule {
    () => {
        fn authorize(
            &mut self,
            chat: &ChatState,
            author: &crate::log::Name,
            entry: &crate::chat::Record,
        ) -> Result<(), Refusal> {
            (self.channel, self.dst) =
                crate::chat::messages::operations::target::locate(chat, author, entry)?;
            self.thread = entry.thread();
            Ok(())
        }
    };
}
pub(super) use mark_rule;

/// The message that is marked.
pub(super) struct Marked<'a> {
    message: Index,
    thread: Option<Index>,
    conversation: Option<ConversationRef<'a>>,
}

impl<'a> Marked<'a> {
    pub(super) fn new(
        message: Index,
        thread: Option<Index>,
        channel: Option<&'a NameRef>,
        dst: Option<&'a NameRef>,
    ) -> Self {
        Self { message, thread, conversation: target::conversation(channel, dst) }
    }

    /// Its conversation, if the author may read that.
    pub(super) fn require_readable(
        &self,
        chat: &ChatState,
        context: ApplyContext,
    ) -> Result<ConversationId, Refusal> {
        let are_earlier =
            [self.message].iter().chain(&self.thread).all(|index| (1..context.index).contains(index));
        let conversation = self.conversation.map(|conversation| conversation.id(0));
        let may_read = |of: &ConversationId| context.is_restored || chat.may_open(context.author, *of);
        conversation.filter(|of| are_earlier && may_read(of)).ok_or(Refusal::NoSuchMessage)
    }

    pub(super) fn mark(
        &self,
        chat: &mut ChatState,
        context: ApplyContext,
        mark: Mark,
    ) -> Result<(), Refusal> {
        let (user, conversation) = (context.author, self.require_readable(chat, context)?);
        // Nothing is counted for somebody who has not joined, so these would silently do nothing.
        if let (Mark::Unread | Mark::Following(true), ConversationId::Channel(channel)) = (mark, conversation)
            && !context.is_restored
            && !chat.is_member(user, channel)
        {
            return Err(Refusal::NotAMember);
        }
        chat.note(Change::Marked { user, conversation, message: self.message, thread: self.thread, mark });
        Ok(())
    }
}
