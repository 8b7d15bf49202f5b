use super::mark::mark_operation;
use crate::chat::operation::ApplyContext;
use crate::chat::views::Mark;
use crate::chat::{ChatState, Refusal};

mark_operation! {
    /// Lets a message and the later ones of its conversation or thread count as unread again. A `read` passes it only with an
    /// `upto` of at least the index of this write, so a repeated one cannot.
    MarkUnread {}

    impl {
        fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
            crate::chat::messages::operations::target::require_present(chat, self.target)?;
            self.marked().mark(chat, context, Mark::Unread)
        }
    }
}
