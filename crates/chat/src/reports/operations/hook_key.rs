use papo_protocol::Refusal;
use papo_protocol::operation::HookKey;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, reports};

impl Rule for HookKey {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(false)?;
        let has_hook = chat.programs.token(self.hook).is_some_and(|token| token.channel().is_some());
        if !has_hook || chat.messages.is_deleted_message(self.target) {
            return Ok(());
        }
        // The chat may have gone on since the backup was made.
        let keyed = match chat.programs.hooks.keyed(self.hook, self.state.key) {
            Some(held) if held.changed_at > context.time => return Ok(()),
            Some(held) if held.message == self.target => reports::changed(held, &self.state, context),
            earlier => reports::started(self.target, earlier, &self.state, context),
        };
        reports::keep(chat, self.hook, keyed);
        Ok(())
    }
}

impl NoConsequences for HookKey {}
