use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{Index, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Deletes a message: the author's own, any in a channel that the author moderates, or that of a deactivated or deleted account
/// in a group or a private conversation. Its text and files are erased from every disk. Users still see that there was a message.
///
/// Deleting it twice is allowed, except for a reply: clients count the deletions in a thread.
///
/// Its thread takes no more replies.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteMessage {
    /// The index of the message.
    pub target: Index,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub thread: Option<Index>,
}

impl DeleteMessage {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index) -> Self {
        Self { target, channel: None, dst: None, thread: None }
    }
}

impl OperationHandler for DeleteMessage {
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
            is_logged: true,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        // Who writes to whom in private is not for the log.
        facts.is_logged = self.dst.is_none();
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
        [&mut self.target].into_iter().chain(&mut self.thread).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .ends(ConflictKey::Existence.of_entry(self.target))
            .yields_to(ConflictKey::Text.of_entry(self.target))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { message: Some(self.target), ..AuditDetails::default() }
    }
}
