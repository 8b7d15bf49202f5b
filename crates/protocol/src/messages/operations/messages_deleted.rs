use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Records that a [`DeleteMessages`](crate::operation::DeleteMessages) is carried out. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct MessagesDeleted {
    /// The account.
    pub user: NameRef,
    /// The entry that asked for it.
    #[serde(default)]
    pub upto: u64,
}

impl MessagesDeleted {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "messages_deleted";
}

impl OperationHandler for MessagesDeleted {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // Each deleted message has a record of its own.
        Effects::new().obsolete()
    }
}
