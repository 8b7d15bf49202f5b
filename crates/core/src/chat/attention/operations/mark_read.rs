use super::mark::{mark_handler, mark_operation, mark_rule};
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Mark;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

mark_operation! {
    /// Marks one message and its reminder as read, whatever is unread before it, and even if it was marked as unread.
    MarkAsRead {
        /// Whether the earlier messages of its conversation or thread are read too.
        earlier: bool,
    }
}

impl OperationHandler for MarkAsRead {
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
            Matter::Reading.of_user(author).in_conversation(self.channel.as_ref(), self.dst.as_ref());
        Effects::new().sets(reading).yields_to(Matter::AllRead.of_user(author))
    }
}

impl Rule for MarkAsRead {
    mark_rule!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        self.marked().mark(chat, context, if self.earlier { Mark::ReadWithEarlier } else { Mark::Read })?;
        chat.attention.reminders.mark_read(context.author, Some(self.target));
        Ok(())
    }
}

impl NoConsequences for MarkAsRead {}
