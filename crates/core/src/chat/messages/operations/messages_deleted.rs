use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Consequences, Effects};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Records that a [`DeleteMessages`](crate::chat::operation::DeleteMessages) is carried out. The coordinator writes this.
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

impl Rule for MessagesDeleted {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let finished = (self.user.id(context.index), self.upto);
        chat.messages.bulk_deletions.retain(|user, upto| context.is_restored || (*user, *upto) != finished);
        Ok(())
    }
}

impl NoConsequences for MessagesDeleted {}
