use super::mark::mark_operation;
use crate::chat::operation::ApplyContext;
use crate::chat::views::Mark;
use crate::chat::{ChatState, Refusal};

mark_operation! {
    /// Marks one message and its reminder as read, whatever is unread before it, and even if it was marked as unread.
    MarkAsRead {
        /// Whether the earlier messages of its conversation or thread are read too.
        earlier: bool,
    }

    impl {
        fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
            self.marked().mark(chat, context, if self.earlier { Mark::ReadWithEarlier } else { Mark::Read })?;
            chat.attention.reminders.mark_read(context.author, Some(self.target));
            Ok(())
        }
    }
}
