use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Deletes all messages that somebody has written so far, in every conversation. They go one by one, after the reply. The author is an
/// administrator or an operator. Send it before `forget`, because a deleted account cannot be named.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteMessages {
    /// Their author, who is no administrator.
    pub user: NameRef,
}

impl OperationHandler for DeleteMessages {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // A spammer's name need not be that of an account.
        Effects::new()
            .also(MergeRule::Revoke, ConflictKey::BulkDeletion.of_user(&self.user))
            .with_loose_names()
    }
}
