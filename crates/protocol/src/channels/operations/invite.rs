use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Makes a user a member of a channel. From its owner or an administrator, this also ends a ban, and works for a guest.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct InviteToChannel {
    /// The channel. The author moderates it, or is a member and it is public.
    pub channel: NameRef,
    /// The user who is invited.
    pub user: NameRef,
}

impl OperationHandler for InviteToChannel {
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
            .grants(ConflictKey::Membership.of_user(&self.user).in_channel(&self.channel))
            .grants(ConflictKey::Admission.of_user(&self.user).in_channel(&self.channel))
            .allowed_in(&self.channel, author)
    }
}
