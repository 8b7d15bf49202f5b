use papo_protocol::Refusal;
use papo_protocol::operation::ListDevice;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for ListDevice {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        credentials::list_device(chat, self, context.index);
        Ok(())
    }
}

impl NoConsequences for ListDevice {}
