use super::mark::mark_operation;
use crate::chat::operation::ApplyContext;
use crate::chat::views::Mark;
use crate::chat::{ChatState, Refusal};

mark_operation! {
    /// Follows the thread of a message, so that its later replies call the author.
    Follow {
        /// Whether the author stops following, until they reply or are mentioned there.
        remove: bool,
    }

    impl {
        fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
            if !self.remove {
                crate::chat::messages::operations::target::require_present(chat, self.target)?;
            }
            self.marked().mark(chat, context, Mark::Following(!self.remove))
        }
    }
}
