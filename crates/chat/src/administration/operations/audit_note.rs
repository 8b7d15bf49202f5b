use papo_protocol::Refusal;
use papo_protocol::operation::AuditNote;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for AuditNote {
    fn apply(&self, _: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)
    }
}

impl Consequences for AuditNote {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(self.action))
    }
}
