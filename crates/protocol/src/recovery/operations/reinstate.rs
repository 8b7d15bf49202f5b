use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Lets an address or a login work again that `end_sessions` has suspended. If none is suspended, nothing changes. The author has the
/// right to invite that name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Reinstate {
    /// The account.
    pub user: NameRef,
    /// Whether its login of single sign-on is meant, and not its e-mail address.
    #[serde(default)]
    pub login: bool,
}

impl Reinstate {
    /// The request.
    pub const fn new(user: NameRef, login: bool) -> Self {
        Self { user, login }
    }
}

impl OperationHandler for Reinstate {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects = if self.login {
            Effects::new().grants(ConflictKey::Identity.of_user(&self.user))
        } else {
            Effects::new().yields_to(ConflictKey::Email.of_user(&self.user))
        };
        effects.yields_to(ConflictKey::Devices.of_user(author)).allowed_by(ConflictKey::Role.of_user(author))
    }
}
