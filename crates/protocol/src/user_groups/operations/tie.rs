use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::{ConversationRef, Field, InvalidKey, OperationFacts, OperationHandler, Requester};
use crate::user_groups::id::{GroupId, GroupSource, check_group_name};

/// Ties a user group to a channel, or unties it. `ties` shows beforehand who would enter. A channel can have 20 ties.
///
/// The people of the group are in the channel while they are in the group, and read its whole history. Guests and banned people do
/// not enter. Untying removes only those whom nothing else has brought, and bans nobody.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct TieGroup {
    /// The channel, which the author moderates. Only its owner or an operator ties a private one.
    pub channel: NameRef,
    /// The source of the group.
    pub source: GroupSource,
    /// Its name. A group of single sign-on need not have any member yet.
    pub group: Text,
    /// Whether it is untied.
    #[serde(default)]
    pub remove: bool,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub id: Option<GroupId>,
}

impl TieGroup {
    /// The most ties of a channel.
    pub const MAX_TIES: usize = 20;

    /// The request, without what the servidor sets.
    pub fn new(channel: NameRef, source: GroupSource, group: &str, remove: bool) -> Self {
        Self { channel, source, group: group.into(), remove, id: None }
    }
}

impl OperationHandler for TieGroup {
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

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if is_restored {
            return Ok(());
        }
        self.id = None;
        check_group_name("group", self.group.as_str().unwrap_or_default())
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![
            Field::ExistingName(NameKind::Channel, "channel", &mut self.channel),
            Field::Text("group", &mut self.group),
        ]
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let id = self.id.map(|id| id.to_string()).unwrap_or_default();
        let tie = ConflictKey::Tie.of_channel(&self.channel).keyed(&id);
        if self.remove {
            return Effects::new().revokes(tie);
        }
        Effects::new()
            .grants(tie)
            .requires(ConflictKey::UserGroup.of_key(&id))
            .allowed_in(&self.channel, author)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}
