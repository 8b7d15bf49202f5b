use papo_protocol::Refusal;
use papo_protocol::operation::ListDevice;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for ListDevice {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.list_device(self, context.index);
        Ok(())
    }
}

impl NoConsequences for ListDevice {}
