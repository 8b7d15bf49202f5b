use papo_protocol::Refusal;
use papo_protocol::operation::SetAnyHour;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::preferences::levels::require_own_conversation;
use crate::views::Change;

impl Rule for SetAnyHour {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let conversation =
            require_own_conversation(chat, context, self.channel.as_ref(), self.with.as_ref())?;
        let chosen = &mut chat.preferences.notifications.entry(context.author).or_default().any_hour;
        if self.remove {
            chosen.remove(&conversation);
        } else {
            chosen.insert(conversation);
        }
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for SetAnyHour {}
