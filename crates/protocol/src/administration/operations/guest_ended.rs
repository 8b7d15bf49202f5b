use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, AuditSource, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Deactivates a guest whose end date has come. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EndGuest {
    /// The account.
    pub user: NameRef,
}

impl EndGuest {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "guest_ended";
}

impl OperationHandler for EndGuest {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().with_deactivation(&self.user).requires(ConflictKey::GuestDate.of_user(&self.user))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { source: Some(AuditSource::Chat), ..AuditDetails::default() }
    }
}
