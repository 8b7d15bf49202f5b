use papo_protocol::Refusal;
use papo_protocol::operation::UseCode;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for UseCode {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        credentials::use_code(chat, context, self)
            .or_else(|refusal| if context.is_restored { Ok(()) } else { Err(refusal) })
    }
}

impl Consequences for UseCode {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.recovery.map(|_| format!("{} used up a recovery code", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
