use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::{InvalidKey, normalize_time};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Makes a member a guest in the channels that they have joined, changes a guest's end date, or makes a guest a member. The author is
/// an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetGuest {
    /// The account.
    pub user: NameRef,
    /// When the account is deactivated (RFC 3339); never if absent.
    pub until: Option<String>,
    /// Whether they become a member.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for SetGuest {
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
        normalize_time("until", &mut self.until)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let membership = ConflictKey::FullMembership.of_user(&self.user);
        let effects = Effects::new()
            .switches(membership.clone(), self.remove)
            .also(MergeRule::Revoke, ConflictKey::GuestDate.of_user(&self.user));
        if self.remove {
            effects.requires(membership).allowed_by(ConflictKey::Role.of_user(author))
        } else {
            effects.revokes(ConflictKey::Role.of_user(&self.user))
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), until: self.until.clone(), ..AuditDetails::default() }
    }
}
