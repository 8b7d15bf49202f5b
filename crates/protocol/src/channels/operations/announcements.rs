use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Lets only some people post in a channel: those who manage it, its hooks, and those who are named. Everybody may react and reply.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetAnnouncements {
    /// The channel, which the author manages.
    pub channel: NameRef,
    /// Up to 50 others who may post. They replace those who were named before.
    #[serde(default)]
    pub users: Vec<NameRef>,
    /// Whether everybody may post again.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for SetAnnouncements {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(self.users.len() <= 50, "users", "uma lista de até 50 nomes", "a list of up to 50 names")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let users = self.users.iter_mut().map(|user| Field::ExistingName(NameKind::User, "users", user));
        [Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
            .into_iter()
            .chain(users)
            .collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Posters.of_channel(&self.channel))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}
