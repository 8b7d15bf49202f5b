use papo_protocol::Refusal;
use papo_protocol::operation::Remind;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for Remind {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.remind(context, self.target)
    }
}

impl NoConsequences for Remind {}
