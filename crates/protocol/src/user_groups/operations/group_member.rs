use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects, MergeRule, Thing};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::user_groups::id::GroupId;

/// Adds somebody to a user group or to the list of a channel, or removes them. It has either `group` or `channel`.
///
/// People are in a channel while its list or a group that is tied to it has them. Removing them bans nobody, and whoever has come
/// another way stays. Guests and banned people do not enter. Somebody who has left the channel enters again when they are added again.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetGroupMember {
    /// The person or the bot.
    pub user: NameRef,
    /// A group of SCIM. The author is an administrator.
    pub group: Option<GroupId>,
    /// A channel that the author moderates. Slack's `usergroups.users.update` sets the same list, and `papo apply` has its own.
    pub channel: Option<NameRef>,
    /// Whether they are removed.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for SetGroupMember {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.group.is_some() != self.channel.is_some(),
            "group",
            "o id de um grupo, se e somente se falta `channel`",
            "the id of a group, if and only if `channel` is absent",
        )
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel = self.channel.as_mut().map(|it| Field::ExistingName(NameKind::Channel, "channel", it));
        [Field::ExistingName(NameKind::User, "user", &mut self.user)].into_iter().chain(channel).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let list = match (&self.channel, self.group) {
            (Some(channel), _) if *author == NameRef::NONE => {
                ConflictKey::GroupMember.of_channel(channel).keyed(&"file")
            }
            (Some(channel), _) => ConflictKey::GroupMember.of_channel(channel),
            (None, group) => {
                ConflictKey::GroupMember.of_key(&group.map(|id| id.to_string()).unwrap_or_default())
            }
        };
        let place = Thing { user: Some(self.user.id(0)), ..list.clone() };
        if self.remove {
            return Effects::new().revokes(place);
        }
        // A source that has sent its whole list since has not said whom that lacks.
        let effects = Effects::new().grants(place).also(MergeRule::Set, list.clone()).yields_to(list);
        match &self.channel {
            Some(channel) => effects
                .yields_to(ConflictKey::Membership.of_user(&self.user).in_channel(channel))
                .allowed_in(channel, author),
            None => effects
                .yields_to(ConflictKey::DirectoryStatus.of_user(&self.user))
                .allowed_by(ConflictKey::Role.of_user(author)),
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}
