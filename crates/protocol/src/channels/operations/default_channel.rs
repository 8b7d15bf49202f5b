use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Decides whether new accounts join a channel. People who are in the chat already stay where they are.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetDefaultChannel {
    /// A public channel. The author is an administrator, or its owner in a chat that has none.
    pub channel: NameRef,
    /// Whether it stops being a default channel.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub remove: bool,
}

impl OperationHandler for SetDefaultChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(ConflictKey::DefaultChannel.of_channel(&self.channel), !self.remove)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}
