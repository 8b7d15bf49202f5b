use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::LastingId;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Tells an assistant which channel the author now means in a chat with it.
///
/// If `apps` lists a bot with `chats`, each `message` to it outside threads starts a chat.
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
        Effects::new().sets(ConflictKey::ThreadContext.of_entry(self.target))
    }
}
