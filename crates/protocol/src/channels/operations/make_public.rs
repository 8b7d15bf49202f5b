use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Makes a private channel public for good, with its whole history. Only for operators.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct MakePublic {
    /// The channel, which is neither a group nor an imported private conversation.
    pub channel: NameRef,
}

impl MakePublic {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "make_public";

    /// The request for this channel.
    pub const fn new(channel: NameRef) -> Self {
        Self { channel }
    }
}

impl OperationHandler for MakePublic {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Operator,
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
        Effects::new().grants(ConflictKey::Visibility.of_channel(&self.channel))
    }
}
