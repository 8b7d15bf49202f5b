use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Pins a message to its conversation, or unpins it. Everybody who may write there can do both.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Pin {
    /// The index of the message.
    pub target: Index,
    /// Whether the message is unpinned.
    #[serde(default)]
    pub remove: bool,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl Pin {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index, remove: bool) -> Self {
        Self { target, remove, channel: None, dst: None }
    }
}

impl OperationHandler for Pin {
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
        target::fields(&mut self.channel, &mut self.dst)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(ConflictKey::Pin.of_entry(self.target), !self.remove)
    }
}
