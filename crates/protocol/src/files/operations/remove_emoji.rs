use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Erases a custom emoji. The author has added it, or is an administrator. Messages and reactions keep its `:name:`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RemoveEmoji {
    /// Its picture, as `custom_emoji` lists it.
    pub file: FileId,
}

impl OperationHandler for RemoveEmoji {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(ConflictKey::File.of_key(&self.file))
    }
}
