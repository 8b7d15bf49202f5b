use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Makes a channel read-only. People can still join it, leave it and delete messages.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ArchiveChannel {
    /// The channel, which the author moderates.
    pub channel: NameRef,
}

impl OperationHandler for ArchiveChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().grants(ConflictKey::Archiving.of_channel(&self.channel))
    }
}
