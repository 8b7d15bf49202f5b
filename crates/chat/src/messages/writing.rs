//! Messages that a program writes with several entries.

use papo_protocol::{Operation, Refusal, Writing};

use crate::ChatState;
use crate::messages::operations::edit::apply_edit;
use crate::operation::{ApplyContext, WithRule};
use crate::query::WithQueryRule;

impl ChatState {
    pub(crate) fn apply_writing(
        &mut self,
        operation: &Operation,
        context: ApplyContext,
        writing: Writing,
    ) -> Result<(), Refusal> {
        if let Operation::EditMessage(edit) = operation {
            return apply_edit(edit, self, context, writing);
        }
        let first = writing.after.map(|last| self.require_last_part(context.author, last)).transpose()?;
        operation.rule().apply(self, context)?;
        if let Some(first) = first {
            self.add_part(context.author, first, context.index);
        }
        Ok(())
    }
}
