use papo_protocol::Refusal;
use papo_protocol::operation::UseCode;

use crate::consequences::{Act, Consequences, Scene};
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
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        self.recovery.map(|_| format!("{} used up a recovery code", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
