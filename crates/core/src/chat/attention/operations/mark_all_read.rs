use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Marks everything as read, in all conversations and threads of the author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct MarkAllRead {}

impl OperationHandler for MarkAllRead {
    fn since_version(&self) -> u32 {
        3
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.attention.reminders.mark_read(context.author, None);
        chat.note(Change::AllRead { user: context.author });
        Ok(())
    }
}

impl Consequences for MarkAllRead {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        // Somebody who has used the chat since must not lose what is unread there.
        Effects::new().sets(Matter::AllRead.of_user(author)).yields_to(Matter::Existence.of_user(author))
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
