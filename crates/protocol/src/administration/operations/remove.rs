use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Bans a user from a channel until they are invited again.
///
/// Without a channel, an administrator bans the user from the whole chat: sessions and password stop working.
/// `reactivate` or an invitation for the name ends the ban.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Ban {
    /// The banned user.
    pub user: NameRef,
    /// The channel, which the author moderates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
}

impl OperationHandler for Ban {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = Field::ExistingName(NameKind::User, "user", &mut self.user);
        let channel =
            self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        [user].into_iter().chain(channel).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        self.channel.as_ref().map(ConversationRef::Channel)
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let Some(channel) = &self.channel else { return Effects::new().with_deactivation(&self.user) };
        Effects::new()
            .revokes(ConflictKey::Membership.of_user(&self.user).in_channel(channel))
            .revokes(ConflictKey::Admission.of_user(&self.user).in_channel(channel))
            .also(MergeRule::Set, ConflictKey::Moderation.of_user(author).in_channel(channel))
    }
}
