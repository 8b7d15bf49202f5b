use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::AuditAction;
use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Puts an act into the audit trail that writes nothing else: an invitation, or an export. A servidor writes this in its author's name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct AuditNote {
    /// What was done.
    pub action: AuditAction,
    /// To whom.
    pub user: Option<NameRef>,
}

impl AuditNote {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "audit_note";
}

impl OperationHandler for AuditNote {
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
        self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
