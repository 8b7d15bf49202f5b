use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Joins a channel: from then on the user's `sync` requests include it. Joining it twice is allowed.
/// A private channel can be joined by invitation only.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Join {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
}

impl OperationHandler for Join {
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
        // Nobody enters a private channel by themselves, but the client of a member may join again.
        let as_member = Effects::new().requires(membership.clone());
        Effects::new()
            .grants(membership)
            .requires(ConflictKey::Admission.of_user(author).in_channel(&self.channel))
            .requires(ConflictKey::FullMembership.of_user(author))
            .or_if_private(as_member)
    }
}
