use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Sets or removes the picture of the team. The previous one is erased. The author is an administrator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetTeamPicture {
    /// An uploaded picture of at most 1 MiB. Without it, the picture is removed.
    pub file: Option<FileId>,
}

impl SetTeamPicture {
    /// The request.
    pub const fn new(file: Option<FileId>) -> Self {
        Self { file }
    }
}

impl OperationHandler for SetTeamPicture {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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
        Effects::new().sets(ConflictKey::TeamPicture.of_chat())
    }
}
