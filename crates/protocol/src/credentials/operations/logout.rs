use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Ends the session or the token of the request, or all sessions of its author and the tokens in their own name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Logout {
    /// Whether all sessions end.
    pub all: bool,
    /// The session to end if `all` is false. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub session_id: u64,
}

impl OperationHandler for Logout {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let sessions = ConflictKey::Sessions.of_user(author);
        Effects::new()
            .also(MergeRule::Revoke, if self.all { sessions } else { sessions.keyed(&self.session_id) })
    }
}
