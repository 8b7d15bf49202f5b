use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::ending::Ending;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{ErasableData, NameKind, NameRef};

/// Deletes a channel. Its names are erased at once, and are free again. Its texts are erased in the steps that follow.
// Those are entries with `Payload::Purge`, because only the views know where the texts are.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteChannel {
    /// The channel, which the author moderates. Administrators also delete private ones in which no active person is left.
    pub channel: NameRef,
}

impl OperationHandler for DeleteChannel {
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
        Effects::new().ends(Matter::Existence.of_channel(&self.channel))
    }
}

impl Rule for DeleteChannel {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        chat.names_of_channel(self.channel.id(context.index))
            .into_iter()
            .map(ErasableData::ChannelName)
            .collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = self.channel.id(context.index);
        if !chat.may_delete_abandoned(context.author, channel) {
            chat.require_moderator(context, &self.channel)?;
        }
        // An import must not delete channels of this chat, and backups hold nothing of deleted ones.
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.end(Ending::ChannelDeleted(channel));
        Ok(())
    }
}

impl Consequences for DeleteChannel {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("#{} was deleted", scene.channel(&self.channel)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let mut act = scene.act(AuditAction::DeleteChannel);
        // All administrators have seen an abandoned channel listed.
        act.is_private &= !scene.chat.may_delete_abandoned(scene.context.author, act.channel);
        Some(act)
    }
}
