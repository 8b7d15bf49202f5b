use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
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
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn author_key(&self) -> &'static str {
        "by"
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let finished = (self.user.id(context.index), self.upto);
        chat.messages.bulk_deletions.retain(|user, upto| context.is_restored || (*user, *upto) != finished);
        Ok(())
    }
}

impl Consequences for MessagesDeleted {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // Each deleted message has a record of its own.
        Effects::new().obsolete()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
