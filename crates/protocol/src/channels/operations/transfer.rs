use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Hands a channel over to another owner, who becomes a member. An operator hands a private one only to a member.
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
            requester: Requester::AuthenticatedOrOperator,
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
            .sets(ConflictKey::Owner.of_channel(&self.channel))
            .grants(ConflictKey::Membership.of_user(&self.user).in_channel(&self.channel))
            .grants(ConflictKey::Admission.of_user(&self.user).in_channel(&self.channel))
            .requires(ConflictKey::Activation.of_user(&self.user))
            .requires(ConflictKey::FullMembership.of_user(&self.user))
            .allowed_in(&self.channel, author)
    }
}
