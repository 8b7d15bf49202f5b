//! What the operations have in common by which people mark a message for themselves.
//!
//! They name its conversation, so that a backup drops them with it. But they are private, so no conversation shows them.

use crate::log::{Index, NameRef};
use crate::messages::operations::target;
use crate::operation::ConversationRef;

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
            /// What it marks.
            pub fn marked(&self) -> super::mark::Marked<'_> {
                super::mark::Marked::new(self.target, self.thread, self.channel.as_ref(), self.dst.as_ref())
            }
        }
    };
}
pub(super) use mark_operation;

/// The methods that the handlers of all such operations share.
macro_rules! mark_handler {
    () => {
        fn fields_mut(&mut self) -> Vec<crate::operation::Field<'_>> {
            crate::messages::operations::target::fields(&mut self.channel, &mut self.dst)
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

/// The message that is marked.
pub struct Marked<'a> {
    /// The message from which, or up to which, it marks.
    pub message: Index,
    /// The root, if it marks a thread.
    pub thread: Option<Index>,
    /// The conversation, if the request names one.
    pub conversation: Option<ConversationRef<'a>>,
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
}
