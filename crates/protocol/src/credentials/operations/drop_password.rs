use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Erases the author's password and second factor, so that only single sign-on opens the account. The request also has the
/// `password`, unless that is turned off. A session from single sign-on goes on, and all others end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct DropPassword {
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub session_id: u64,
}

impl OperationHandler for DropPassword {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .revokes(ConflictKey::Password.of_user(author))
            .also(MergeRule::Revoke, ConflictKey::SecondFactor.of_user(author))
    }
}
