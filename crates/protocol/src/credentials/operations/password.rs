use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::PasswordHash;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Sets or replaces the password of the author's name. All earlier sessions and the tokens in that name end, and the reply
/// includes a new session.
///
/// The present `password` is required under the password policy, and with a session from the web app or from single sign-on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetPassword {
    /// The hash of the password. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub hash: Option<PasswordHash>,
}

impl OperationHandler for SetPassword {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: true,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Hash(&mut self.hash)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let mut effects = Effects::new()
            .sets(ConflictKey::Password.of_user(author))
            .requires(ConflictKey::Activation.of_user(author));
        effects.has_password = self.hash.is_some();
        // A password that was replaced is erased.
        if effects.has_password { effects } else { effects.obsolete() }
    }
}
