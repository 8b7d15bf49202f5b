//! Messages that a program writes with several entries.

use papo_protocol::{Operation, Refusal, Writing};

use super::operations::edit::apply_edit;
use crate::ChatState;
use crate::operation::{ApplyContext, WithRule};

pub(crate) fn apply_writing(
    chat: &mut ChatState,
    operation: &Operation,
    context: ApplyContext,
    writing: Writing,
) -> Result<(), Refusal> {
    if let Operation::EditMessage(edit) = operation {
        return apply_edit(edit, chat, context, writing);
    }
    let first =
        writing.after.map(|last| chat.messages.require_last_part(context.author, last)).transpose()?;
    operation.rule().apply(chat, context)?;
    if let Some(first) = first {
        chat.messages.add_part(context.author, first, context.index);
    }
    Ok(())
}
