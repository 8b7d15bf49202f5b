use super::mark::{mark_handler, mark_operation};
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler};
use crate::chat::views::Mark;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

mark_operation! {
    /// Follows the thread of a message, so that its later replies call the author.
    Follow {
        /// Whether the author stops following, until they reply or are mentioned there.
        remove: bool,
    }
}

impl OperationHandler for Follow {
    mark_handler!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if !self.remove {
            crate::chat::messages::operations::target::require_present(chat, self.target)?;
        }
        self.marked().mark(chat, context, Mark::Following(!self.remove))
    }
}

impl Consequences for Follow {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .switches(Matter::Following.of_user(author).at(self.thread.unwrap_or(self.target)), !self.remove)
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
