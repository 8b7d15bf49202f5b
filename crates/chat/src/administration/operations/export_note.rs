use papo_protocol::operation::NoteExport;
use papo_protocol::{AuditAction, Refusal};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for NoteExport {
    fn apply(&self, _: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()
    }
}

impl Consequences for NoteExport {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Export))
    }
}
