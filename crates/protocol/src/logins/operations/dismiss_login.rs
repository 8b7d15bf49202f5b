use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::credentials::identities::check_identity;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Erases a refused single sign-on from the list. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DismissLogin {
    /// As `refused_logins` names it.
    pub identity: String,
    /// Whether this is a new person, whose next login makes an account.
    #[serde(default)]
    pub admit: bool,
    /// The account that was taken for theirs. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub user: Option<NameRef>,
}

impl DismissLogin {
    /// The request.
    pub const fn new(identity: String, admit: bool) -> Self {
        Self { identity, admit, user: None }
    }
}

/// Leaves out what differs between the attempts of one request.
impl Hash for DismissLogin {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.identity, self.admit).hash(state);
    }
}

impl OperationHandler for DismissLogin {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_identity(&self.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .revokes(ConflictKey::RefusedLogin.of_key(&self.identity))
            .allowed_by(ConflictKey::Role.of_user(author))
    }
}
