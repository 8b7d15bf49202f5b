use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, AuditSource, ConflictKey, Effects};
use crate::credentials::identities::check_identity;
use crate::log::NameRef;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Tells that the provider does not count somebody among the administrators, when no `sso_login` follows to say so.
///
/// It is logged only if it takes a role away. Its author is then the account that the identity opens.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SsoDismiss {
    /// See [`SingleSignOn::identity`](crate::operation::SingleSignOn::identity).
    pub identity: String,
}

impl SsoDismiss {
    /// The request.
    pub const fn new(identity: String) -> Self {
        Self { identity }
    }
}

impl OperationHandler for SsoDismiss {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_identity(&self.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        Vec::new()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().revokes(ConflictKey::Role.of_user(author))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { admin: Some(false), source: Some(AuditSource::Provider), ..AuditDetails::default() }
    }
}
