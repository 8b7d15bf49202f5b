use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Lets people write in an archived channel again.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct UnarchiveChannel {
    /// The channel, which the author moderates.
    pub channel: NameRef,
}

impl OperationHandler for UnarchiveChannel {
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
        Effects::new().revokes(Matter::Archiving.of_channel(&self.channel))
    }
}

impl Rule for UnarchiveChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_moderator(context, &self.channel)?;
        chat.channels.access.entry(channel).or_default().is_archived = false;
        Ok(())
    }
}

impl Consequences for UnarchiveChannel {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Unarchive))
    }
}
