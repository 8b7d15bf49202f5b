use papo_protocol::operation::NoteExport;
use papo_protocol::{AuditAction, Refusal};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for NoteExport {
    fn apply(&self, _: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()
    }
}

impl Consequences for NoteExport {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Export))
    }
}
