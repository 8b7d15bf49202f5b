use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef};
use crate::messages::operations::target;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Lets a restored message call the people whom it called without naming them: by a keyword, or by the handle of a channel that is
/// deleted by now. Keywords are private, so no conversation shows this.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct PastCalls {
    /// The index of the message.
    pub target: Index,
    /// The index of the edit that called them, or of the message again.
    pub called_at: Index,
    /// The root of the thread, if the message is a reply.
    pub thread: Option<Index>,
    /// The channel of the message, if it is in one.
    pub channel: Option<NameRef>,
    /// The recipient of a private message.
    pub dst: Option<NameRef>,
    /// The people.
    pub users: Vec<NameRef>,
    /// Counts the records for one entry, if its people need several.
    pub number: u64,
}

impl PastCalls {
    /// So many of the longest names fit into a request.
    pub const MAX_USERS: usize = 100;
}

impl OperationHandler for PastCalls {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            // Each backup takes the calls from the views, because a later edit may have ended some.
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let mut fields = target::fields(&mut self.channel, &mut self.dst);
        fields.extend(self.users.iter_mut().map(|user| Field::ExistingName(NameKind::User, "users", user)));
        fields
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        [&mut self.target, &mut self.called_at].into_iter().chain(&mut self.thread).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().yields_to(ConflictKey::Text.of_entry(self.target))
    }
}
