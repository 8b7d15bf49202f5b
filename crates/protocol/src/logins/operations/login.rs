use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, AuditSource, ConflictKey, Effects, MergeRule, Origin};
use crate::log::NameRef;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::{InvitationGrant, PasswordHash};

/// Registers the author's name at the first login.
///
/// A later login with a session or the password only notes its device, and gets the same reply. A login with an
/// invitation for the name replaces its password, and ends its sessions and its own tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Login {
    /// The hash of the name's password, if it gets one. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub hash: Option<PasswordHash>,
    /// What the author's invitation allows. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub grant: Option<InvitationGrant>,
}

impl OperationHandler for Login {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Named,
            author_key: "user",
            gives_a_session: true,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Hash(&mut self.hash), Field::InvitationGrant(&mut self.grant)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let is_named = self.grant.is_some_and(|grant| grant.is_named());
        let origin = if is_named { Origin::Invitation } else { Origin::Login };
        let mut effects = Effects::new().introduces(origin, author);
        effects.has_password = self.hash.is_some();
        // An invitation replaces the password, even if its own hash is erased by now.
        if self.hash.is_some() || is_named {
            effects = effects
                .sets(ConflictKey::Password.of_user(author))
                .requires(ConflictKey::Activation.of_user(author));
        }
        if is_named {
            effects = effects
                .revokes(ConflictKey::Identity.of_user(author))
                .also(MergeRule::Grant, ConflictKey::Activation.of_user(author));
        }
        if self.grant.is_some_and(|grant| grant.is_admin()) {
            effects = effects.with_appointment(author);
        }
        if let Some(grant) = self.grant.filter(|grant| !grant.is_named()) {
            effects = effects.allowed_by(ConflictKey::InvitationLink.of_key(&grant.id));
        }
        if let Some(link) = self.grant.and_then(|grant| grant.guest_link()) {
            effects = effects
                .revokes(ConflictKey::FullMembership.of_user(author))
                .also(MergeRule::Set, ConflictKey::GuestLinkUse.of_key(&link));
        }
        effects
    }

    fn audit_details(&self) -> AuditDetails {
        // Only operators invite administrators.
        let source = self.grant.filter(|grant| grant.is_admin).map(|_| AuditSource::Operator);
        AuditDetails { source, ..AuditDetails::default() }
    }
}
