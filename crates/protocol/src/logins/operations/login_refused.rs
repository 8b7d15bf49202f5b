use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::credentials::identities::check_identity;
use crate::credentials::refusals::KEYS;
use crate::log::{NameKind, NameRef, Text};
use crate::matching::identify::Doubt;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Shows a refused single sign-on to administrators. A servidor writes this.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct RefuseLogin(pub Box<RefuseLoginFields>);

/// The fields of [`RefuseLogin`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct RefuseLoginFields {
    /// See [`SingleSignOn::identity`](crate::operation::SingleSignOn::identity).
    pub identity: String,
    /// Why it was refused.
    pub doubt: Doubt,
    /// The account that may be theirs.
    pub user: Option<NameRef>,
    /// Their address at the provider.
    pub email: Option<Text>,
    /// Whether the provider vouches for that address.
    pub verified: bool,
    /// The name with which they log in there.
    pub user_name: Option<Text>,
    /// Their full name there.
    pub display_name: Option<Text>,
}

impl RefuseLogin {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "login_refused";
}

impl OperationHandler for RefuseLogin {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_identity(&self.0.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.0.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        let texts =
            KEYS.into_iter().zip([&mut self.0.email, &mut self.0.user_name, &mut self.0.display_name]);
        user.chain(texts.filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?)))).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::RefusedLogin.of_key(&self.0.identity))
    }
}
