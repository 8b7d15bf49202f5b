use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Leaves a channel. This is allowed even for a user who has not joined it. A user who leaves a private
/// channel has to be invited again. Its last active member can only delete it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Leave {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
}

impl OperationHandler for Leave {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let membership = ConflictKey::Membership.of_user(author).in_channel(&self.channel);
        let effects = Effects::new().revokes(membership.clone());
        // Somebody who has removed others since may be the last who can read the channel.
        let moderation = ConflictKey::Moderation.of_user(author).in_channel(&self.channel);
        effects.clone().or_if_private(effects.requires(membership).yields_to(moderation))
    }
}
