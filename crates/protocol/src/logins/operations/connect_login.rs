use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::credentials::identities::check_identity;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Lets a refused single sign-on into an account, in place of the one that it has. The author has the right to invite that name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ConnectLogin {
    /// As `refused_logins` names it.
    pub identity: String,
    /// The account.
    pub user: NameRef,
}

impl ConnectLogin {
    /// The request.
    pub const fn new(identity: String, user: NameRef) -> Self {
        Self { identity, user }
    }
}

impl OperationHandler for ConnectLogin {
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
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .grants(ConflictKey::Identity.of_user(&self.user))
            .also(MergeRule::Revoke, ConflictKey::RefusedLogin.of_key(&self.identity))
            .allowed_by(ConflictKey::Role.of_user(author))
    }
}
