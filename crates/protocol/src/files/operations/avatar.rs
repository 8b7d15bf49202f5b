use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Sets or removes the author's profile picture. The previous one is erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetAvatar {
    /// An uploaded picture of at most 1 MiB. Without it, the picture is removed.
    pub file: Option<FileId>,
}

impl OperationHandler for SetAvatar {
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
            is_logged: false,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Picture.of_user(author))
    }
}
