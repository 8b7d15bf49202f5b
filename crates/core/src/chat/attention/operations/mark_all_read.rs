use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};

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
