use super::mark::{mark_handler, mark_operation};
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler};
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

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        self.marked().mark(chat, context, if self.earlier { Mark::ReadWithEarlier } else { Mark::Read })?;
        chat.attention.reminders.mark_read(context.author, Some(self.target));
        Ok(())
    }
}

impl Consequences for MarkAsRead {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let reading =
            Matter::Reading.of_user(author).in_conversation(self.channel.as_ref(), self.dst.as_ref());
        Effects::new().sets(reading).yields_to(Matter::AllRead.of_user(author))
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
