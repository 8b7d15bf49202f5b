use papo_protocol::Refusal;
use papo_protocol::operation::EndStatus;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, preferences};

impl Rule for EndStatus {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        // The person may have set another one meanwhile.
        if chat.preferences.stored_status(self.person).is_some_and(|(text, _)| text.set == self.target) {
            preferences::replace_status(chat, self.person, None);
        }
        Ok(())
    }
}

impl NoConsequences for EndStatus {}
