use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Hands a channel over to another owner, who becomes a member.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct TransferChannel {
    /// The channel, which the author moderates.
    pub channel: NameRef,
    /// The new owner, who is not deactivated.
    pub user: NameRef,
}

impl OperationHandler for TransferChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "by",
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
        vec![
            Field::ExistingName(NameKind::Channel, "channel", &mut self.channel),
            Field::ExistingName(NameKind::User, "user", &mut self.user),
        ]
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .sets(Matter::Owner.of_channel(&self.channel))
            .grants(Matter::Membership.of_user(&self.user).in_channel(&self.channel))
            .grants(Matter::Admission.of_user(&self.user).in_channel(&self.channel))
            .requires(Matter::Activation.of_user(&self.user))
            .requires(Matter::FullMembership.of_user(&self.user))
            .allowed_in(&self.channel, author)
    }
}

impl Rule for TransferChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_moderator(context, &self.channel)?;
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        if !context.is_imported && chat.rules().has_inheritance() && !chat.may_own(user) {
            return Err(Refusal::Denied);
        }
        chat.channels.access.entry(channel).or_default().owner = user;
        chat.admit(user, channel, context.index);
        Ok(())
    }
}

impl Consequences for TransferChannel {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("#{} was handed over to {}", scene.channel(&self.channel), scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Transfer))
    }
}
