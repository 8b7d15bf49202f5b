use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::consequences::Effects;
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Erases a file that the author has not sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CancelUpload {
    /// The file.
    pub file: FileId,
}

impl OperationHandler for CancelUpload {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
