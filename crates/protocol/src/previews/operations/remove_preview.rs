use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef};
use crate::messages::operations::target;
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Erases the preview of a message that the author may delete.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RemovePreview {
    /// The index of the message.
    pub target: Index,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl RemovePreview {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index) -> Self {
        Self { target, channel: None, dst: None }
    }
}

impl OperationHandler for RemovePreview {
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
        Effects::new().sets(ConflictKey::Preview.of_entry(self.target))
    }
}
