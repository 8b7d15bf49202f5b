use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::AcceptClock;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for AcceptClock {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(context.author == OPERATOR)?;
        chat.timekeeping.clock.end_waits();
        Ok(())
    }
}

impl Consequences for AcceptClock {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        Some(Act::new(AuditAction::AcceptClock))
    }
}
