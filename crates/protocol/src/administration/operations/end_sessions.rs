use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Ends all sessions, tokens and pushes of a person, who keeps their account and their password. The author is an administrator
/// or an operator. Their invitations end too, because a thief may have made them. For the same reason, their scheduled messages are
/// returned to them, and the addresses and logins that they have set in the last 30 days are suspended. `review` lists those.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EndSessions {
    /// The account.
    pub user: NameRef,
    /// Releases up to 0.4.0 suspended nothing, so their backups must not either. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub suspends: bool,
}

/// Leaves out what may differ between the attempts of one request.
impl Hash for EndSessions {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.user.hash(state);
    }
}

impl EndSessions {
    /// The request.
    pub const fn new(user: NameRef) -> Self {
        Self { user, suspends: false }
    }
}

impl OperationHandler for EndSessions {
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .revokes(ConflictKey::Devices.of_user(&self.user))
            .also(MergeRule::Revoke, ConflictKey::Sessions.of_user(&self.user))
    }
}
