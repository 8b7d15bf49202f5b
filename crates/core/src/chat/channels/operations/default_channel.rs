use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(Matter::DefaultChannel.of_channel(&self.channel), !self.remove)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}

impl Rule for SetDefaultChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_participant(context, &self.channel)?;
        let is_allowed = context.is_restored || chat.may_set_default(context.author, channel);
        if !is_allowed || !chat.may_read(None, channel) {
            return Err(Refusal::Denied);
        }
        if self.remove {
            chat.channels.defaults.remove(&channel);
        } else {
            chat.require_writer(context, &self.channel)?;
            chat.channels.defaults.insert(channel);
        }
        Ok(())
    }
}

impl Consequences for SetDefaultChannel {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::RemoveDefault } else { AuditAction::AddDefault };
        Some(scene.act(action))
    }
}
