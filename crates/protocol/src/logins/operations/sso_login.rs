use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, AuditSource, ConflictKey, Effects, Origin};
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Logs in somebody whom a provider of single sign-on has identified to a gateway.
///
/// A known identity enters its account. A new one replaces that of the author's account if the request has a session, and otherwise
/// registers the author's name. It never enters an account only because the names are equal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SingleSignOn {
    /// Whether the person is an administrator; `None` if the provider does not decide that.
    pub admin: Option<bool>,
    /// How long the session lasts.
    pub session_seconds: u32,
    /// The hash of issuer and subject. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub identity: String,
    /// The provider. The log does not get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub issuer: Option<Text>,
    /// The person's id at the provider. The log does not get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<Text>,
}

/// Leaves out what the log does not get.
impl Hash for SingleSignOn {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.identity, self.admin).hash(state);
    }
}

impl SingleSignOn {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "sso_login";

    /// The request, without what the servidor sets.
    pub fn new(issuer: &str, subject: &str, admin: Option<bool>, session_seconds: u32) -> Self {
        let (issuer, subject) = (Some(issuer.into()), Some(subject.into()));
        Self { admin, session_seconds, identity: String::new(), issuer, subject }
    }

    /// The value of [`SingleSignOn::identity`].
    pub fn identity_of(issuer: &str, subject: &str) -> String {
        let key = blake3::derive_key("papo identity", issuer.as_bytes());
        blake3::keyed_hash(&key, subject.as_bytes()).to_hex().to_string()
    }
}

impl OperationHandler for SingleSignOn {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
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
        let texts = [("issuer", &mut self.issuer), ("subject", &mut self.subject)];
        texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects =
            Effects::new().introduces(Origin::SignOn, author).grants(ConflictKey::Identity.of_user(author));
        match self.admin {
            Some(is_admin) => effects.switches(ConflictKey::Role.of_user(author), is_admin),
            None => effects,
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { admin: self.admin, source: Some(AuditSource::Provider), ..AuditDetails::default() }
    }
}
