use super::mark::{mark_handler, mark_operation};
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

mark_operation! {
    /// Follows the thread of a message, so that its later replies call the author. The author must have joined its channel.
    Follow {
        /// Whether the author stops following, until they reply or are mentioned there.
        remove: bool,
    }
}

impl OperationHandler for Follow {
    mark_handler!();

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
        Effects::new().switches(
            ConflictKey::Following.of_user(author).at(self.thread.unwrap_or(self.target)),
            !self.remove,
        )
    }
}
