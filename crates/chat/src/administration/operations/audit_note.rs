use papo_protocol::Refusal;
use papo_protocol::operation::AuditNote;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for AuditNote {
    fn apply(&self, _: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)
    }
}

impl Consequences for AuditNote {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(self.action))
    }
}
