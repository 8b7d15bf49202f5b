use super::mark::{mark_handler, mark_operation};
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

mark_operation! {
    /// Lets a message and the later ones of its conversation or thread count as unread again. A `read` passes it only with an
    /// `upto` of at least the index of this write, so a repeated one cannot.
    ///
    /// The author must have joined its channel, and then follows that thread.
    MarkUnread {}
}

impl OperationHandler for MarkUnread {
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
        let reading =
            ConflictKey::Reading.of_user(author).in_conversation(self.channel.as_ref(), self.dst.as_ref());
        Effects::new().sets(reading).yields_to(ConflictKey::AllRead.of_user(author))
    }
}
