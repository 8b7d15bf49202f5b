use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Records that the author's reminder of a message is due. The coordinator writes this in their name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Remind {
    /// The index of the message.
    pub target: Index,
    /// Its channel, if it is in one, so that a backup drops both together.
    pub channel: Option<NameRef>,
}

impl Remind {
    /// The name on the wire, which only backups use.
    pub const WIRE_NAME: &str = "remind";
}

impl OperationHandler for Remind {
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.channel.iter_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name)).collect()
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.remind(context, self.target)
    }
}

impl Consequences for Remind {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .requires(Matter::Saved.of_user(author).at(self.target))
            .yields_to(Matter::Saved.of_user(author).at(self.target))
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
        true
    }
}
