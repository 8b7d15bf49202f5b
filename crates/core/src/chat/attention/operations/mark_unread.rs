use super::mark::{mark_handler, mark_operation};
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler};
use crate::chat::views::Mark;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

mark_operation! {
    /// Lets a message and the later ones of its conversation or thread count as unread again. A `read` passes it only with an
    /// `upto` of at least the index of this write, so a repeated one cannot.
    MarkUnread {}
}

impl OperationHandler for MarkUnread {
    mark_handler!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        crate::chat::messages::operations::target::require_present(chat, self.target)?;
        self.marked().mark(chat, context, Mark::Unread)
    }
}

impl Consequences for MarkUnread {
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
