use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::RetireArchive;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for RetireArchive {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported || context.author != OPERATOR {
            return Err(Refusal::Denied);
        }
        chat.administration.places.retire(&self.place, context.index);
        Ok(())
    }
}

impl Consequences for RetireArchive {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        Some(Act::new(AuditAction::RetireArchive))
    }
}
