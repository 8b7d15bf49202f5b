use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Deletes what somebody has made so far: their channels and groups in which nobody else has written, even private ones, their bots and
/// hooks with the messages of those, their handles, their custom emoji and their unsent uploads. They go one by one, after the reply, and
/// `storage` shows when that is done. The author is an administrator. With `delete_messages`, this undoes a flood.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteCreations {
    /// Their maker, who is no administrator. If absent, only such channels and groups are deleted, of all deleted accounts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<NameRef>,
}

impl OperationHandler for DeleteCreations {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            // A backup has each deletion.
            in_backups: false,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.as_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).into_iter().collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
