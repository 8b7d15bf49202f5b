use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::address;
use crate::accounts::profile::{Profile, ProfileField};
use crate::consequences::{ConflictKey, Effects};
use crate::credentials::identities::check_identity;
use crate::log::{NameRef, Text};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Tells what the provider says about somebody, before their `sso_login`. It is refused if that would make a second account.
///
/// The author is the name that a new account would get. The servidor decides what to write. In the log,
/// this has only the identity and the traces, and its author is the account that the identity opens from then on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct SsoClaims(pub Box<SsoClaimsFields>);

/// The fields of [`SsoClaims`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SsoClaimsFields {
    /// See [`SingleSignOn::identity`](crate::operation::SingleSignOn::identity).
    pub identity: String,
    /// Their `sub`.
    pub external_id: Option<Text>,
    /// Their address.
    pub email: Option<Text>,
    /// Whether the provider vouches for that address.
    pub verified: bool,
    /// The name with which they log in.
    pub user_name: Option<Text>,
    /// The name that others should see.
    pub display_name: Option<Text>,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub display_key: Option<Text>,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub traces: Option<Text>,
    /// What it says for their profile.
    #[serde(skip_serializing_if = "Profile::is_empty")]
    pub profile: Profile,
}

impl SsoClaims {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "sso_claims";

    /// Says nothing yet about that identity.
    pub fn new(identity: String) -> Self {
        Self(Box::new(SsoClaimsFields { identity, ..SsoClaimsFields::default() }))
    }
}

impl OperationHandler for SsoClaims {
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

    /// An odd claim is left out, because it must keep nobody from logging in.
    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if address::check_key(&mut self.0.email, is_restored).is_err() {
            self.0.email = None;
        }
        let is_odd = |text: &str| !(1..=512).contains(&text.len()) || text.contains(char::is_control);
        for text in [&mut self.0.external_id, &mut self.0.email, &mut self.0.user_name] {
            text.take_if(|text| text.as_str().is_none_or(is_odd));
        }
        let said = std::mem::take(&mut self.0.profile).into_iter();
        self.0.profile =
            said.filter_map(|(field, value)| Some((field, ProfileField::shorten(&value)?))).collect();
        check_identity(&self.0.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let texts = [
            ("external_id", &mut self.0.external_id),
            ("email", &mut self.0.email),
            ("user_name", &mut self.0.user_name),
            ("display_name", &mut self.0.display_name),
            ("display_key", &mut self.0.display_key),
            ("traces", &mut self.0.traces),
        ];
        texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .grants(ConflictKey::Identity.of_user(author))
            .sets(ConflictKey::Claims.of_user(author))
            .to(self.0.traces.as_ref().and_then(Text::as_str).unwrap_or_default())
    }
}
