use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Marks everything as read, in all conversations and threads of the author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct MarkAllRead {}

impl OperationHandler for MarkAllRead {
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
        // Somebody who has used the chat since must not lose what is unread there.
        Effects::new()
            .sets(ConflictKey::AllRead.of_user(author))
            .yields_to(ConflictKey::Existence.of_user(author))
    }
}
