use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Makes a user a member of a channel. From its owner or an administrator, this also ends a ban, and works for a guest.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct InviteToChannel {
    /// The channel. The author moderates it, or is a member and it is public.
    pub channel: NameRef,
    /// The user who is invited.
    pub user: NameRef,
}

impl OperationHandler for InviteToChannel {
    fn since_version(&self) -> u32 {
        1
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn author_key(&self) -> &'static str {
        "by"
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

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let (channel, user) =
            (chat.require_participant(context, &self.channel)?, self.user.id(context.index));
        if chat.is_banned(user, channel) || chat.is_guest(user) || !chat.may_invite(context.author, channel) {
            chat.require_moderator(context, &self.channel)?;
        }
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        chat.admit(user, channel, context.index);
        Ok(())
    }
}

impl Consequences for InviteToChannel {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .grants(Matter::Membership.of_user(&self.user).in_channel(&self.channel))
            .grants(Matter::Admission.of_user(&self.user).in_channel(&self.channel))
            .allowed_in(&self.channel, author)
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::AddMember))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
