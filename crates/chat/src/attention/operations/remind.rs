use papo_protocol::Refusal;
use papo_protocol::operation::Remind;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, attention};

impl Rule for Remind {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        attention::remind(chat, context, self.target)
    }
}

impl NoConsequences for Remind {}
