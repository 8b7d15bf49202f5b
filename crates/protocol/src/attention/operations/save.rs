use super::mark::{mark_handler, mark_operation};
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::invalid::{InvalidKey, normalize_time};
use crate::operation::{OperationFacts, OperationHandler, Requester};

mark_operation! {
    /// Keeps a message for later, in the author's own list of up to 1000. A reminder whose time has passed is due at once.
    SaveMessage {
        /// Whether it is taken out of the list.
        remove: bool,
        /// When it appears in `activity`, and is pushed (RFC 3339). Saving it again replaces or removes this reminder.
        remind_at: Option<String>,
    }
}

impl OperationHandler for SaveMessage {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        normalize_time("remind_at", &mut self.remind_at)
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().switches(ConflictKey::Saved.of_user(author).at(self.target), !self.remove)
    }
}
