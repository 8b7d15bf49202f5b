use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Makes a channel read-only. People can still join it, leave it and delete messages.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ArchiveChannel {
    /// The channel, which the author moderates.
    pub channel: NameRef,
}

impl OperationHandler for ArchiveChannel {
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_moderator(context, &self.channel)?;
        chat.channels.access.entry(channel).or_default().is_archived = true;
        Ok(())
    }
}

impl Consequences for ArchiveChannel {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().grants(Matter::Archiving.of_channel(&self.channel))
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("#{} was archived", scene.channel(&self.channel)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Archive))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
