use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Notes an invitation for one name, and ends those before, except that a mail ends no other mail.
/// A servidor writes this in its author's name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NoteInvitation {
    /// The name.
    pub name: Text,
    /// Its [key](crate::log::Name::key).
    pub key: Text,
    /// The account with that name, if there is one.
    pub user: Option<NameRef>,
    /// Whether it makes an administrator.
    pub admin: bool,
    /// The id of the invitation before.
    pub replaces: Option<Index>,
    /// The entry that has asked to mail it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub letter: Option<Index>,
}

impl NoteInvitation {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "invitation_note";
}

/// Leaves out what differs between the attempts of one request.
impl Hash for NoteInvitation {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.key, self.admin).hash(state);
    }
}

impl OperationHandler for NoteInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain([Field::Text("name", &mut self.name), Field::Text("key", &mut self.key)]).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
